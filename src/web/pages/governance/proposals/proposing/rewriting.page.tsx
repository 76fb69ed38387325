// The page for rewriting a proposal. Its proposer revises it, or rebases it after the rules have changed. Others
// suggest amendments.
import type { ComponentChildren } from 'preact';
import type { Clause } from '#community';
import type { RuleChange } from '#web/pages/community/charter/changes.ts';
import { CharterTextChange, type TextChange } from '#web/pages/community/charter/text-change.tsx';
import { clauseInWords } from '#web/kit/clause.ts';
import { ConcurrentEditGuard, SavedValue } from '#web/kit/editing.tsx';
import { HighlightedText } from '#web/kit/marked.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { describeMeasureEffects } from '../effect.ts';
import type { Sheet } from './fields/sheet.ts';
import { inferStartingPoint } from './propose.page.tsx';
import { subjectChoicesFor } from './subjects.fields.tsx';
import type { TextForm } from './text.fields.tsx';
import { NewMeasureErrorSummary, ProposalErrorSummary, ProposalForm } from './text.page.tsx';

export type Rewriting = 'revisions' | 'measure' | 'amendments' | 'rebase';

interface RewritingPageProps {
  readonly sheet: Sheet;
  readonly form: TextForm;
  readonly row: ProposalRow;
  readonly textRevision: number;
  readonly how: Rewriting;
  readonly may: boolean;
  /** True if the form has been filled in. It is then shown again, even if it can no longer be submitted. */
  readonly isTyped: boolean;
  readonly isSettled: boolean;
  readonly moved: RebaseContext | undefined;
  readonly warning: ComponentChildren;
}

function SavedText({ sheet: { visit, choices }, row }: Pick<RewritingPageProps, 'sheet' | 'row'>) {
  return (
    <ConcurrentEditGuard visit={visit} saved={row.textRevision}>
      <SavedValue label={row.title} text={row.prose} />
      {describeMeasureEffects(visit, row.measure, choices.governance).map((sentence) => (
        <p>{sentence}</p>
      ))}
    </ConcurrentEditGuard>
  );
}

export function RewritingPage({
  sheet,
  form,
  row,
  textRevision,
  how,
  may,
  isTyped,
  isSettled,
  moved,
  warning,
}: RewritingPageProps) {
  const { visit } = sheet;
  const { rewriting } = visit.words.decisions;
  const words = rewriting[how];
  const at = `/proposals/${row.key}`;
  const { measure } = row;
  const start = how === 'measure' && inferStartingPoint(sheet);
  // The form cannot edit rule changes, or the subject of an admitted proposal. The page shows those as text instead.
  const isFixed = sheet.get('kind') === 'change-rules' || (isSettled && subjectChoicesFor(sheet, measure.kind));
  return (
    <>
      <a class="back" href={visit.to(at)}>
        {row.title}
      </a>
      <h1>
        {start ? (
          <b>{sheet.words.starts[start][0]}</b>
        ) : (
          <>
            {words.headline[0]} <b>{words.headline[1]}</b>
          </>
        )}
      </h1>
      {!may && <p class="big">{words.notNow}</p>}
      {warning}
      {how === 'measure' ? <NewMeasureErrorSummary sheet={sheet} /> : <ProposalErrorSummary visit={visit} />}
      {(may || isTyped) && (
        <>
          {moved && <ChangesSinceWritten visit={visit} {...moved} />}
          {isFixed && (
            <section class="lead">
              {describeMeasureEffects(visit, measure, sheet.choices.governance).map((sentence) => (
                <p>{sentence}</p>
              ))}
              <p class="soft">{rewriting.sameMatter}</p>
            </section>
          )}
          <ProposalForm
            sheet={sheet}
            form={form}
            action={`${at}/${how}`}
            isIdea={row.state === 'draft'}
            lead={how !== 'amendments' && <SavedText sheet={sheet} row={row} />}
          >
            <input type="hidden" name="textRevision" value={textRevision} />
            <input type="hidden" name="writtenAgainst" value={visit.community?.charterRevision} />
            <div class="acts">
              <button class="btn" disabled={!may}>
                {words.act}
              </button>
            </div>
            <p class="soft">{words.next}</p>
          </ProposalForm>
        </>
      )}
    </>
  );
}

export interface RebaseContext {
  /** The protocol now in force, with `since` in words. Undefined if there is none, or the proposal is not about one. */
  readonly inForce:
    | { readonly title: string; readonly since: string; readonly clauses: readonly Clause[]; readonly to: string }
    | undefined;
  /** The proposal's own clauses, for comparison. */
  readonly own: readonly Clause[];
  readonly rules: readonly RuleChange[];
  /** The proposed text of the charter, against the one now in force. */
  readonly textChange: TextChange | undefined;
}

/** Shows what has come into force since the proposal was written, and marks the parts that the proposal lacks. */
function ChangesSinceWritten({ visit, inForce, own, rules, textChange }: RebaseContext & { readonly visit: Visit }) {
  const {
    words: {
      decisions: {
        rewriting: { moved: words },
        ruleNow,
        ruleThen,
      },
    },
  } = visit;
  return (
    <Section class="lead" title={words.title}>
      {inForce ? (
        <p class="soft">
          {words.inForce({ day: inForce.since })} <a href={inForce.to}>{inForce.title}</a>
        </p>
      ) : (
        rules.length === 0 && <p>{textChange ? visit.words.charter.text.overtaken : words.gone}</p>
      )}
      {textChange && <CharterTextChange visit={visit} change={textChange} />}
      {inForce?.clauses.map((clause) => (
        <p class="big">
          <HighlightedText
            text={clauseInWords(
              visit,
              clause,
              own.find(({ id, kind }) => id === clause.id && kind === clause.kind),
            )}
          />
        </p>
      ))}
      {rules.map(({ rule, was, becomes }) => (
        <>
          <h3>{rule}</h3>
          <p class="soft">{`${ruleNow} ${was}`}</p>
          <p>
            {ruleThen} <b>{becomes}</b>
          </p>
        </>
      ))}
      <p class="soft">{inForce ? words.replaces : words.look}</p>
    </Section>
  );
}
