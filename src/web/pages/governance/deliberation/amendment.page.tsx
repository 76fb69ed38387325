// Shows amendments to a proposal: what each would change, and the proposer's response.
import type { ComponentChildren } from 'preact';
import { ActionButton } from '#web/kit/action-button.tsx';
import { TextDiff, TextDiffKey, ValueDiff } from '#web/kit/difference.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import type { AmendmentShown } from '#governance/deliberation/amendments.queries.ts';
import type { RevisionRow } from '#governance/deliberation/texts.queries.ts';
import { inMood, regenerateTitles } from '#governance/proposal-state/generated-titles.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import {
  describeTextFields,
  listChangedFields,
  type ComparedText,
  type FieldSources,
} from '../proposals/text-fields.ts';

function describeAmendmentState(
  {
    words: {
      decisions: { amendments: words },
    },
    say,
  }: Visit,
  { state, settledAt, reason }: AmendmentShown,
  proposer: string,
): string {
  const on = settledAt === null ? '' : say.day(settledAt);
  switch (state) {
    case 'open':
      return words.open({ proposer });
    case 'accepted':
      return words.accepted({ proposer, day: on });
    case 'rejected':
      return words.rejected({ proposer, day: on, reason });
    case 'withdrawn':
      return words.withdrawn({ day: on });
    case 'lapsed':
      return words.lapsed;
  }
}

interface AmendmentListProps {
  readonly visit: Visit;
  readonly row: ProposalRow;
  readonly amendments: readonly AmendmentShown[];
  /** The cursor for the next page. */
  readonly next?: string | undefined;
}

/** The list of amendments on a proposal's page, with their authors and states. */
export function AmendmentsSection({ visit, row, amendments, next }: AmendmentListProps) {
  const {
    words: {
      decisions: { amendments: words },
    },
    viewer,
    isPast,
    say,
  } = visit;
  const at = `/proposals/${row.key}/amendments`;
  if (amendments.length === 0) return null;
  return (
    <Section id="amendments" title={words.title}>
      <ul class="news">
        {amendments.map((one) => (
          <li>
            <a href={visit.to(`${at}/${one.key}`)}>
              {words.by({ name: visit.name(one.author), day: say.day(one.proposedAt) })}
            </a>
            <span>{describeAmendmentState(visit, one, visit.name(row.proposer))}</span>
            {one.state === 'open' && row.proposer === viewer.person && !isPast && (
              <span class="wait">{words.yours}</span>
            )}
          </li>
        ))}
      </ul>
      <Pager
        visit={visit}
        next={next}
        path={`/proposals/${row.key}`}
        param="amendments"
        anchor="amendments"
        class="foot"
      />
    </Section>
  );
}

export interface AmendmentPageProps {
  readonly visit: Visit;
  readonly row: ProposalRow;
  readonly sources: FieldSources;
  readonly amendment: AmendmentShown;
  /** The revision that the amendment would change. */
  readonly before: RevisionRow;
  readonly warning: ComponentChildren;
}

interface TextChangesProps extends Pick<AmendmentPageProps, 'sources' | 'before'> {
  readonly title: string;
  readonly after: ComparedText;
  readonly children?: ComponentChildren;
}

/** How an amendment, or a later revision, differs from a revision. */
export function TextChanges({ sources, title, before, after, children }: TextChangesProps) {
  const { visit } = sources;
  const describe = (text: ComparedText) => {
    const named = regenerateTitles(inMood(text, 'proposed'), (person) => visit.nameOf(person), visit.say.language);
    return describeTextFields(named, sources);
  };
  return (
    <Section class="amended" title={title}>
      {children}
      {listChangedFields(describe(before), describe(after)).map(({ label, replaces, text, isLong }) => (
        <>
          <h3 class="soft">{label}</h3>
          <UserText class="big">
            {isLong ? (
              <TextDiff visit={visit} from={replaces} to={text} />
            ) : (
              <ValueDiff visit={visit} from={replaces} to={text} />
            )}
          </UserText>
        </>
      ))}
      <TextDiffKey visit={visit} />
    </Section>
  );
}

function AmendmentActions({ visit, row, amendment }: AmendmentPageProps) {
  const {
    words: {
      decisions: { amendments: words },
    },
    viewer,
  } = visit;
  const at = `/proposals/${row.key}/amendments/${amendment.key}`;
  if (visit.isPast || amendment.state !== 'open') return null;
  if (viewer.person === amendment.author)
    return (
      <ActionButton action={`${at}/withdrawal`} variant="secondary">
        {words.takeBack}
      </ActionButton>
    );
  if (viewer.person !== row.proposer) return null;
  return (
    <>
      <PostForm action={`${at}/acceptance`} class="yours">
        <h2>{words.yours}</h2>
        <p>{words.acceptHint}</p>
        <div class="acts">
          <button class="btn wide">{words.accept}</button>
        </div>
      </PostForm>
      <section class="fold">
        <details open={visit.refused !== undefined}>
          <summary>{words.decline}</summary>
          <PostForm action={`${at}/rejection`}>
            <Field visit={visit} name="reason" label={words.reason} publicWhen="decision" rows={3} required />
            <div class="acts">
              <button class="btn line">{words.decline}</button>
            </div>
          </PostForm>
        </details>
      </section>
    </>
  );
}

export function AmendmentPage(seen: AmendmentPageProps) {
  const { visit, row, amendment } = seen;
  const {
    words: {
      decisions: { amendments: words },
    },
    say,
    viewer,
  } = visit;
  // An amendment keeps the attached files.
  const after = { ...amendment, attachments: seen.before.attachments };
  const [first, rest] = words.headline({ name: visit.name(amendment.author) });
  return (
    <>
      <p class="when">
        <a href={visit.to(`/proposals/${row.key}`)}>{row.title}</a>, {say.dayAndTime(amendment.proposedAt)}
      </p>
      <h1>
        {first} <b>{rest}</b>
      </h1>
      {(amendment.state !== 'open' || viewer.person !== row.proposer) && (
        <p class="big">{describeAmendmentState(visit, amendment, visit.name(row.proposer))}</p>
      )}
      {seen.warning}
      <ErrorSummary visit={visit} labels={{ reason: words.reason }} />
      <div class="two asks">
        <div class="aside">
          <AmendmentActions {...seen} />
        </div>
        <div>
          <TextChanges {...seen} title={visit.words.decisions.amendments.changes} after={after} />
        </div>
      </div>
    </>
  );
}
