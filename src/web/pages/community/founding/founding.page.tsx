// The founding pages: the form that starts a community, and its progress while founders are still missing.
import { FIRST_SEAT, type FoundingShown } from '#community';
import { rulesFormLabels } from '../charter/settings.tsx';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Checkbox, Field, ErrorSummary, PostForm, Select } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { languageOptions, timeZoneOptions } from '#web/kit/locales.ts';
import { UserText } from '#web/kit/written.tsx';
import { pathOfLink, ShareableLink } from '#web/pages/community/people/link.tsx';
import { ProgressSteps } from '#web/pages/community/people/steps.tsx';
import { RulePresetChoice } from './presets.page.tsx';
import { PRESETS } from './presets.ts';
import { PublicityChoice } from './publicity.tsx';
import { HandBack, HereWithMe } from '../phones/sharing.page.tsx';
import { nameOnPhone } from '../phones/names.page.tsx';

const FOUNDERS = 3;

interface UnfoundedProps {
  readonly visit: Visit;
  /** Whether people sign in through an external identity provider. */
  readonly isByAccount: boolean;
}

export function AnotherFoundingLink({ visit, isByAccount }: UnfoundedProps) {
  const { founding } = visit.words;
  if (isByAccount) return <p>{founding.eachStart}</p>;
  return (
    <p>
      {founding.another} <code>biolithic sign-in --first-founder</code>
    </p>
  );
}

export function NoCommunityPage({ visit, isByAccount }: UnfoundedProps) {
  const { founding } = visit.words;
  return (
    <>
      <Headline detail={founding.whoBegins}>
        <b>{founding.nothing}</b>
      </Headline>
      <AnotherFoundingLink visit={visit} isByAccount={isByAccount} />
    </>
  );
}

interface FormProps {
  readonly visit: Visit;
  readonly timeZone: string;
}

function LanguageAndTimeZoneFields({ visit, timeZone }: FormProps) {
  const { founding } = visit.words;
  const { language } = visit.say;
  return (
    <>
      <Select
        visit={visit}
        name="language"
        label={founding.language}
        hint={founding.languageHint}
        value={language}
        options={languageOptions()}
      />
      <Select
        visit={visit}
        name="timeZone"
        label={founding.timeZone}
        hint={founding.timeZoneHint}
        value={timeZone}
        options={timeZoneOptions(timeZone)}
      />
    </>
  );
}

export function FoundingFormPage({ visit, timeZone }: FormProps) {
  const { founding } = visit.words;
  const labels = {
    name: founding.name,
    founderName: founding.founder,
    charterText: founding.charter,
    founders: founding.founders,
  };
  return (
    <div class="slim">
      <Headline detail={founding.yours}>
        <b>{founding.start}</b>
      </Headline>
      <ErrorSummary
        visit={visit}
        labels={Object.assign({}, labels, ...PRESETS.map((form) => rulesFormLabels(visit, form)))}
      />
      <PostForm action="/founding">
        <Field visit={visit} name="name" label={labels.name} hint={founding.nameHint} publicWhen="always" required />
        <Field visit={visit} name="founderName" label={labels.founderName} autocomplete="name" required />
        <Field
          visit={visit}
          name="charterText"
          label={labels.charterText}
          publicWhen="always"
          rows={3}
          value={founding.charterText}
          required
        />
        <LanguageAndTimeZoneFields visit={visit} timeZone={timeZone} />
        <RulePresetChoice visit={visit} />
        <Checkbox
          visit={visit}
          name="foundersAreKeepers:boolean"
          label={founding.keepers}
          hint={founding.keepersHint}
          checked
        />
        <PublicityChoice visit={visit} />
        <details class="rest" open={visit.refused !== undefined}>
          <summary>{founding.rest({ founders: founding.few({ count: FOUNDERS }) })}</summary>
          <Field
            visit={visit}
            name="founders:number"
            label={labels.founders}
            hint={founding.foundersHint}
            value={String(FOUNDERS)}
            type="number"
            min={3}
            max={100}
            required
          />
        </details>
        <div class="acts">
          <button class="btn wide">{founding.begin}</button>
        </div>
      </PostForm>
      <h2>{founding.next}</h2>
      <ProgressSteps steps={founding.steps} done={0} />
    </div>
  );
}

export interface Seat {
  readonly invitation: string;
  readonly expiresAt: string;
  readonly url: string;
}

interface ProgressProps {
  readonly visit: Visit;
  readonly shown: FoundingShown;
  /** The seats that are still open. */
  readonly seats: readonly Seat[];
}

/** Shows the first founder the invitation links for the other founders. All but the first link are collapsed. */
function FounderInvitations({ visit, shown, seats }: ProgressProps) {
  const { founding } = visit.words;
  const { link } = visit.words.joining;
  const subject = founding.subject({
    inviter: visit.capitalisedName(visit.viewer.person ?? ''),
    name: visit.community?.name ?? '',
  });
  return (
    <>
      {seats.map(({ invitation, expiresAt, url }, i) => {
        const isOver = expiresAt <= visit.now;
        const card = isOver ? (
          <p>{founding.isOver}</p>
        ) : (
          <ShareableLink visit={visit} url={url} how={link.how} label={link.label} subject={subject} />
        );
        const again = (
          <ActionButton
            action={`/founding/invitations/${invitation}/replacement`}
            values={{ 'lost:boolean': 'true' }}
            variant="link"
          >
            {isOver ? founding.offerAnew : founding.replace}
          </ActionButton>
        );
        const about = !isOver && <p class="soft">{founding.oneEach({ day: visit.say.end.day(expiresAt) })}</p>;
        const title = founding.invite({ number: shown.seats - seats.length + i });
        return i === 0 ? (
          <>
            <Section class="yours" title={title}>
              {!isOver && <HereWithMe visit={visit} to={pathOfLink(url)} />}
              {card}
            </Section>
            {about}
            {again}
          </>
        ) : (
          <details id={`invitation-${invitation}`}>
            <summary>{title}</summary>
            {card}
            {about}
            {again}
          </details>
        );
      })}
    </>
  );
}

/** Shown once every founder has accepted, with the next steps. */
export function FoundingCompletePage({ visit, founders }: { readonly visit: Visit; readonly founders: number }) {
  const { founding } = visit.words;
  const [all, begun] = founding.begun({
    founders: founding.few({ count: founders }),
    name: visit.community?.name ?? '',
  });
  return (
    <div class="slim">
      <Headline>
        {all} <b>{begun}</b>
      </Headline>
      <ProgressSteps steps={founding.steps} done={2} />
      <p class="acts">
        <ButtonLink href="/">{founding.nextSteps}</ButtonLink>
        <ButtonLink variant="secondary" href="/invitations">
          {founding.inviteAll}
        </ButtonLink>
      </p>
    </div>
  );
}

export function FoundingProgressPage({ visit, shown, seats }: ProgressProps) {
  const { founding } = visit.words;
  const { name = '', charterText = '' } = visit.community ?? {};
  const missing = shown.seats - shown.agreed.length;
  const hasAgreed = visit.viewer.person !== undefined && shown.agreed.includes(visit.viewer.person);
  const first = visit.phone?.users.find(({ person }) => person === visit.people.seat.get(FIRST_SEAT)?.person);
  const [needs, founders] = founding.needs({ name, missing });
  return (
    <div class="slim" data-live={visit.refused ? undefined : 'in-place'}>
      <Headline>
        {needs} <b>{founders}</b>
      </Headline>
      <ErrorSummary visit={visit} />
      {shown.isFounder && !hasAgreed && (
        <Section class="yours" title={founding.youToo}>
          <UserText>{visit.words.people.said({ text: charterText })}</UserText>
          <p>
            <a href="/charter">{founding.readRules}</a>
          </p>
          <ActionButton action="/founding/acceptance" wide>
            {founding.agree}
          </ActionButton>
        </Section>
      )}
      {seats.length > 0 && <FounderInvitations visit={visit} shown={shown} seats={seats} />}
      {seats.length === 0 && hasAgreed && (
        <p class="big">{founding.wait({ founders: founding.few({ count: shown.seats }) })}</p>
      )}
      {seats.length === 0 && hasAgreed && first && (
        <>
          <p>{visit.words.phone.sharing.nextFounder({ name: nameOnPhone(visit, first) })}</p>
          <HandBack visit={visit} to="/founding" />
        </>
      )}
      {!shown.isFounder && (
        <>
          <UserText class="big">{visit.words.people.said({ text: charterText })}</UserText>
          <p class="soft">{founding.visitor}</p>
        </>
      )}
      {seats.length > 0 && (
        <p class="soft">
          {founding.begins({ founders: founding.few({ count: shown.seats }) })} {visit.canSharePhone && founding.tryIt}
        </p>
      )}
    </div>
  );
}
