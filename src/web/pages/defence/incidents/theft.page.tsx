// Booking a theft takes two pages: which lot it was taken from, and how much.
import { describeHold } from '#web/kit/hold-words.ts';
import { describeMaterialAmount, formatLotName } from '#web/pages/custody/lots/naming.ts';
import { ActionButton } from '#web/kit/action-button.tsx';
import { AmountField } from '#web/kit/amount.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { SearchForm, searchQueryOf } from '#web/kit/find.tsx';
import { ErrorSummary, Field, PostForm, Select } from '#web/kit/form.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import { describeGoods, theftPath } from './losses.tsx';
import { incidentTitle } from './subject.ts';
import type { TheftChoices, TheftForm } from './theft.ts';
import { WhenField } from '#web/kit/backdate-field.tsx';

function BookedThefts(props: TheftChoices) {
  const { visit, incident, booked } = props;
  const { theft: words, linkTheft } = visit.words.incidents;
  if (!incident || booked.length === 0) return null;
  return (
    <Section title={words.booked}>
      <List>
        {booked.map((theft) => (
          <ListItem
            title={describeGoods(props, theft)}
            href={`/lots/${theft.lot}`}
            detail={`${visit.say.dayAndTime(theft.at)} · ${visit.name(theft.by)}`}
          >
            <ActionButton action={`${incident.href}/thefts/${theft.lot}/addition`} variant="secondary">
              {linkTheft.submit}
            </ActionButton>
          </ListItem>
        ))}
      </List>
    </Section>
  );
}

function LotsToBook({ visit, custody, incident, toBook, reportPath, isOver }: TheftChoices) {
  const { incidents, defence } = visit.words;
  const { theft: words } = incidents;
  const report = !isOver && (
    <p class="acts">
      <ButtonLink variant="secondary" href={reportPath}>
        {defence.telling.title}
      </ButtonLink>
    </p>
  );
  if (!toBook) return <Section title={words.askKeeper}>{report}</Section>;
  const { lots, hasMore } = toBook;
  return (
    <Section title={words.fromWhich}>
      {(hasMore || searchQueryOf(visit)) && <SearchForm visit={visit} label={words.search} keeps={['incident']} />}
      <List>
        {lots.map((lot) => (
          <ListItem
            title={describeMaterialAmount(visit, custody, lot)}
            href={theftPath(incident?.row.key, lot.key)}
            detail={`${lot.location} · ${formatLotName(visit, lot.key)}`}
          />
        ))}
      </List>
      <p class="soft">{words.notListed}</p>
      {report}
    </Section>
  );
}

export function TheftChoicesPage(props: TheftChoices) {
  const { visit, incident } = props;
  const back = incident ?? { href: '/defence', title: visit.words.frame.defence };
  return (
    <div class="slim">
      <p class="when">
        <a href={back.href}>{back.title}</a>
      </p>
      <h1>
        <b>{visit.words.incidents.theft.title}</b>
      </h1>
      <BookedThefts {...props} />
      <LotsToBook {...props} />
    </div>
  );
}

function TheftFields({ visit, lot, incidents, chosen }: TheftForm) {
  const { theft: words, known } = visit.words.incidents;
  const { fields } = visit.words.custody.heaps;
  const listed = incidents.map(
    (row) => [row.key, `${visit.say.short(row.openedAt)}: ${incidentTitle(visit, row)}`] as const,
  );
  const options = [...listed, ['', words.noIncident] as const];
  return (
    <PostForm action={theftPath(chosen?.key, lot.key)}>
      <AmountField visit={visit} name="amount" label={words.amount} unit={lot.unit} required />
      <Field visit={visit} name="reason" label={fields.reason} hint={known.noSuspect} rows={2} required />
      <WhenField visit={visit} label={fields.when} hint={words.whenHint} />
      {listed.length > 0 && (
        <Select visit={visit} name="incident" label={words.incident} value={chosen?.key} options={options} />
      )}
      <p class="consequence">{words.consequence}</p>
      <div class="acts">
        <button class="btn">{words.submit}</button>
      </div>
    </PostForm>
  );
}

export function TheftFormPage(props: TheftForm) {
  const { visit, custody, lot, hold, chosen } = props;
  const { theft: words } = visit.words.incidents;
  const isBlocked = hold !== undefined && !visit.refused;
  return (
    <div class="slim">
      <p class="when">
        <a href={theftPath(chosen?.key)}>{words.anotherLot}</a>
      </p>
      <h1>
        <b>{words.title}</b>
      </h1>
      <p class="quote">
        {describeMaterialAmount(visit, custody, lot)} · {lot.location} · {formatLotName(visit, lot.key)}
      </p>
      <ErrorSummary visit={visit} labels={{ ...visit.words.custody.heaps.fields, amount: words.amount }} />
      {isBlocked ? (
        <p class="wrong">
          {describeHold(visit, hold)} {words.onHold}{' '}
          <a href={`/incidents/${hold.incident}#hold`}>{visit.words.holds.seeIncident}</a>
        </p>
      ) : (
        <TheftFields {...props} />
      )}
    </div>
  );
}
