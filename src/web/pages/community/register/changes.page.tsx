// Shows what a register would change: who is new, renamed or missing, and the new quorum.
import type { ImportEffect, ImportShown } from '#community';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import { WithoutSignIn } from '#web/kit/without-sign-in.tsx';
import type { AffectedPerson, ImportResult } from '#community/register/register.schemas.ts';
import { nameBeingAdded } from './by-name.page.tsx';
import { HiddenRegisterFields, ColumnSummary, ColumnSummaryForm, type UploadState } from './start.page.tsx';

interface NamedChanges {
  readonly new: readonly string[];
  readonly renamed: readonly { readonly from: string; readonly to: string }[];
  readonly missing: readonly string[];
  /** Existing members who would get a register number. */
  readonly numbers?: readonly string[];
}

interface Counts {
  readonly persons: number;
  readonly renamed: number;
  readonly missing: number;
}

/** How many names are shown before the rest are collapsed, so that nobody has to scroll past thousands to confirm. */
const SHOWN = 20;

function NameList({ visit, names }: { readonly visit: Visit; readonly names: readonly string[] }) {
  const rest = names.slice(SHOWN);
  return (
    <>
      <ul class="names">
        {names.slice(0, SHOWN).map((name) => (
          <li>{name}</li>
        ))}
      </ul>
      {rest.length > 0 && (
        <details>
          <summary>{visit.words.register.moreNames({ count: visit.say.number(rest.length) })}</summary>
          <ul class="names">
            {rest.map((name) => (
              <li>{name}</li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}

/** Says how many more names there are than the list shows. */
function MoreNamesNote({ visit, all, here }: { readonly visit: Visit; readonly all: number; readonly here: number }) {
  return all > here ? (
    <p class="soft">{visit.words.register.moreNames({ count: visit.say.number(all - here) })}</p>
  ) : null;
}

function ChangedNamesSections({
  visit,
  names,
  counts,
}: {
  readonly visit: Visit;
  readonly names: NamedChanges;
  readonly counts: Counts;
}) {
  const { say } = visit;
  const { register } = visit.words;
  const { numbers = [] } = names;
  return (
    <>
      {names.missing.length > 0 && (
        <Section title={register.missing({ count: say.number(counts.missing) })}>
          <p>{register.missingHow}</p>
          <NameList visit={visit} names={names.missing} />
          <MoreNamesNote visit={visit} all={counts.missing} here={names.missing.length} />
        </Section>
      )}
      {names.renamed.length > 0 && (
        <Section title={register.renamed({ count: say.number(counts.renamed) })}>
          <ul class="news">
            {names.renamed.map(({ from, to }) => {
              const [before, now] = register.becomes({ oldName: from, newName: to });
              return (
                <li>
                  {before} <b>{now}</b>
                </li>
              );
            })}
          </ul>
          <MoreNamesNote visit={visit} all={counts.renamed} here={names.renamed.length} />
        </Section>
      )}
      {names.new.length > 0 && (
        <Section title={register.new({ count: say.number(counts.persons) })}>
          <NameList visit={visit} names={names.new} />
          <MoreNamesNote visit={visit} all={counts.persons} here={names.new.length} />
        </Section>
      )}
      {numbers.length > 0 && (
        <Section title={register.numbers({ count: say.number(numbers.length) })}>
          <NameList visit={visit} names={numbers} />
        </Section>
      )}
    </>
  );
}

/**
 * Shows how the import changes the number of members and the quorum. It warns if too few members can vote online to
 * reach the quorum, because most votes have no polling station.
 */
function QuorumEffect({
  visit,
  effect: { members, quorum },
}: {
  readonly visit: Visit;
  readonly effect: ImportEffect;
}) {
  const { say, people } = visit;
  const { register } = visit.words;
  const online = people.member.count({ status: 'member', onPaper: false });
  return (
    <Section title={register.votes}>
      <table class="sheet">
        <thead>
          <tr>
            <td />
            <th scope="col">{register.now}</th>
            <th scope="col">{register.afterwards}</th>
          </tr>
        </thead>
        <tbody>
          {(
            [
              [register.members, members],
              [register.quorum, quorum],
            ] as const
          ).map(([what, { now, afterwards }]) => (
            <tr>
              <th scope="row">{what}</th>
              <td>{say.number(now)}</td>
              <td>
                <b>{say.number(afterwards)}</b>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {online < quorum.afterwards && (
        <p class="apart">{register.tooFewOnline({ formatted: say.number(online), count: online })}</p>
      )}
    </Section>
  );
}

function SkippedLinesNote({ visit, lines = 0 }: { readonly visit: Visit; readonly lines: number | undefined }) {
  return lines > 0 ? (
    <p class="soft">{visit.words.register.skipped({ formatted: visit.say.number(lines), count: lines })}</p>
  ) : null;
}

function FormerMembersOnRegister({ visit, former }: { readonly visit: Visit } & Pick<ImportResult, 'former'>) {
  const { say } = visit;
  const { register } = visit.words;
  if (former.length === 0) return null;
  return (
    <Section title={register.former({ count: say.number(former.length) })}>
      <p>{register.formerHow}</p>
      <NameList visit={visit} names={former.map(({ name }) => name)} />
    </Section>
  );
}

export function NoChangesPage(upload: UploadState, { former = [] }: Partial<Pick<ImportResult, 'former'>>) {
  const { visit } = upload;
  const { register } = visit.words;
  const [it, nothing] = register.nobodyNew;
  return (
    <div class="slim">
      <Headline detail={former.length === 0 && register.nobodyNewWhy}>
        {it} <b>{nothing}</b>
      </Headline>
      <FormerMembersOnRegister visit={visit} former={former} />
      <ColumnSummaryForm {...upload} />
      <p>
        <ButtonLink variant="secondary" href="/register">
          {register.otherFile}
        </ButtonLink>
      </p>
    </div>
  );
}

/** The dry run's result, shown before the import is proposed to the other stewards. */
export function ImportPreview(upload: UploadState, result: ImportResult) {
  const { visit } = upload;
  const { say } = visit;
  const { register } = visit.words;
  const [who, become] = register.says({ formatted: say.number(result.persons), count: result.persons });
  return (
    <PostForm action="/register" enctype="multipart/form-data">
      <HiddenRegisterFields {...upload} />
      <Headline
        detail={result.known > 0 && register.known({ formatted: say.number(result.known), count: result.known })}
      >
        <b>{who}</b> {become}
      </Headline>
      <SkippedLinesNote visit={visit} lines={result.skipped} />
      <div class="two">
        <div>
          {result.names && <ChangedNamesSections visit={visit} names={result.names} counts={result} />}
          <FormerMembersOnRegister visit={visit} former={result.former} />
        </div>
        <div>
          <div class="yours">
            <button class="btn wide">{register.ask}</button>
            <p class="apart">{register.askHow}</p>
          </div>
          <QuorumEffect visit={visit} effect={result} />
          <p>
            <a href="/register">{register.otherFile}</a>
          </p>
        </div>
      </div>
      <ColumnSummary {...upload} />
    </PostForm>
  );
}

interface ImportPageData {
  readonly shown: ImportShown;
  /** How many lines of the file were filtered out. */
  readonly skipped: number;
  readonly rows: readonly AffectedPerson[];
  /** The number of the import's next part, for paging through the names. Null on the last part. */
  readonly next: number | null;
  /** How many more stewards must confirm it. Undefined if the community has too few. */
  readonly wanting: number | undefined;
}

function groupNamesByChange(rows: readonly AffectedPerson[]): NamedChanges {
  const rowsWithChange = (change: AffectedPerson['change']): readonly AffectedPerson[] =>
    rows.filter((row) => row.change === change);
  const namesWithChange = (change: AffectedPerson['change']): string[] =>
    rowsWithChange(change).map(({ name }) => name ?? '');
  return {
    new: namesWithChange('new'),
    missing: namesWithChange('missing'),
    numbers: namesWithChange('number'),
    renamed: rowsWithChange('renamed').map(({ before, name }) => ({ from: before ?? '', to: name ?? '' })),
  };
}

interface ImportProps {
  readonly visit: Visit;
  readonly seen: ImportPageData;
}

function ImportDecisionForms({ visit, seen: { shown, wanting } }: ImportProps) {
  const { register } = visit.words;
  const [bringer = ''] = shown.by;
  const isOwn = shown.by.includes(visit.viewer.person ?? '');
  const to = `/register/imports/${shown.import}`;
  const words = nameBeingAdded(visit) === undefined ? register : register.byName;
  return (
    <div class="yours">
      {shown.entersAt !== null && <p>{register.entersAt({ when: visit.formatDayAndTime(shown.entersAt) })}</p>}
      {shown.entersAt === null && (
        <p>
          {wanting === undefined ? words.tooFewStewards : words.bringer({ name: visit.name(bringer), count: wanting })}
        </p>
      )}
      {shown.entersAt === null && isOwn && bringer !== visit.viewer.person && <p>{register.done}</p>}
      {shown.entersAt === null && !isOwn && (
        <ActionButton action={`${to}/confirmation`} wide>
          {words.confirm}
        </ActionButton>
      )}
      <details class="apart" open={visit.refused !== undefined}>
        <summary>{bringer === visit.viewer.person ? register.takeBack : register.reject}</summary>
        <PostForm action={`${to}/rejection`}>
          <Field visit={visit} name="reason" label={register.rejectReason} rows={2} required />
          <div class="acts">
            <button class="btn line">{bringer === visit.viewer.person ? register.takeBack : register.reject}</button>
          </div>
        </PostForm>
      </details>
    </div>
  );
}

function AddedByNamePage({ visit, seen, name }: ImportProps & { readonly name: string }) {
  const { byName, rejectReason } = visit.words.register;
  const { entersAt, by, persons: count } = seen.shown;
  const [who, waits] = byName[entersAt === null ? 'waits' : 'confirmed']({
    name: count > 1 ? byName.many({ count }) : name,
    count,
  });
  const isAsked = entersAt === null && !by.includes(visit.viewer.person ?? '');
  return (
    <div class="slim">
      <Headline detail={isAsked ? byName.check({ count }) : byName.oneAtATime}>
        <b>{who}</b> {waits}
      </Headline>
      <ErrorSummary visit={visit} labels={{ reason: rejectReason }} />
      {count > 1 && (
        <section>
          <NameList visit={visit} names={groupNamesByChange(seen.rows).new} />
        </section>
      )}
      {!visit.isPast && <ImportDecisionForms visit={visit} seen={seen} />}
    </div>
  );
}

export function ImportPage({ visit, seen }: ImportProps) {
  const { isPast, say } = visit;
  const { register } = visit.words;
  const { shown, rows, next } = seen;
  const name = nameBeingAdded(visit);
  if (name !== undefined) return <AddedByNamePage visit={visit} seen={seen} name={name} />;
  const [it, waits] = shown.entersAt === null ? register.waits : register.confirmed;
  const [who, become] = register.says({ formatted: say.number(shown.persons), count: shown.persons });
  return (
    <>
      <Headline detail={`${who} ${become}`}>
        {it} <b>{waits}</b>
      </Headline>
      <SkippedLinesNote visit={visit} lines={seen.skipped} />
      <ErrorSummary visit={visit} labels={{ reason: register.rejectReason }} />
      <div class="two">
        <div>
          <ChangedNamesSections visit={visit} names={groupNamesByChange(rows)} counts={shown} />
          <Pager
            visit={visit}
            next={next}
            path={`/register/imports/${shown.import}/persons`}
            param="part"
            label={register.next}
          />
        </div>
        <div>
          {!isPast && <ImportDecisionForms visit={visit} seen={seen} />}
          <QuorumEffect visit={visit} effect={shown} />
        </div>
      </div>
    </>
  );
}

/** The page for an import that can no longer be confirmed or rejected. */
export function ImportClosedPage({ visit }: { readonly visit: Visit }) {
  const { register } = visit.words;
  const [it, settled] = register.over;
  return (
    <div class="slim">
      <Headline detail={register.overWhy}>
        {it} <b>{settled}</b>
      </Headline>
      <WithoutSignIn visit={visit} open />
      <p>
        <ButtonLink variant="secondary" href="/register/letters">
          {register.letters.title}
        </ButtonLink>
      </p>
    </div>
  );
}
