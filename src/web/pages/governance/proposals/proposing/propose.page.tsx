// The pages for a new proposal. The writer first chooses what to decide, then fills in the form.
import { AdoptionOffer, ModelLinks } from '#web/pages/chronicle/adoption/offer.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { MEASURE_KINDS } from '#governance/proposal-state/measure.ts';
import { BARRED_BUYER } from './barred-buyer.fields.tsx';
import { isElectionSheet } from './election.fields.tsx';
import type { Sheet } from './fields/sheet.ts';
import { QUOTA } from './quota.fields.tsx';
import { describeResolutionForm } from './resolution.fields.tsx';
import { startingPointPath, measureKindOfStart, STARTING_POINTS, type StartingPoint } from './starts.tsx';
import { whyNothingToPropose } from './subjects.fields.tsx';
import type { TextForm } from './text.fields.tsx';
import { CannotProposeNotice, NewMeasureErrorSummary, ProposalForm } from './text.page.tsx';
import { isUrgentSheet, skipsPreview } from './urgent.ts';
import { hasCouncil } from '#community';

const hasNoProtocol = ({ choices }: Sheet): boolean => choices.governance.protocol.count() === 0;

interface StartingPointListProps {
  readonly sheet: Sheet;
  readonly starts: readonly StartingPoint[];
  /** The id of the idea that is to become the proposal, if any. */
  readonly idea?: string;
}

export function StartingPointList({ sheet, starts, idea }: StartingPointListProps) {
  return (
    <ul class="news">
      {starts
        .filter((start) => start !== (hasCouncil(sheet.visit.community?.rules) ? 'council' : 'no-council'))
        .filter((start) => start !== 'elect-council' || idea === undefined)
        .filter((start) => !whyNothingToPropose(sheet, measureKindOfStart(start)))
        .map((start) => {
          const [name, hint] = sheet.words.starts[start];
          return (
            <li>
              <a href={startingPointPath(start, idea)}>{name}</a>
              <span>{hint}</span>
            </li>
          );
        })}
    </ul>
  );
}

export function ChooseProposalKindPage({ sheet }: { readonly sheet: Sheet }) {
  const { visit, words } = sheet;
  const { common, ...others } = STARTING_POINTS;
  return (
    <>
      <a class="back" href={visit.to('/proposals')}>
        {visit.words.decisions.back}
      </a>
      <h1>
        {words.question[0]} <b>{words.question[1]}</b>
      </h1>
      {!visit.viewer.member || visit.isPast ? (
        <CannotProposeNotice visit={visit} />
      ) : (
        <div class="two starts">
          <section>
            <StartingPointList sheet={sheet} starts={common} />
          </section>
          <div>
            <section class="fold">
              {Object.entries(others).map(([group, starts]) => (
                <details>
                  <summary>{words.groups[group as keyof typeof others]}</summary>
                  <StartingPointList sheet={sheet} starts={starts} />
                </details>
              ))}
            </section>
            <AdoptionOffer visit={visit} isFirst={hasNoProtocol(sheet)} />
          </div>
        </div>
      )}
    </>
  );
}

export function inferStartingPoint(sheet: Sheet): StartingPoint | undefined {
  const kind = sheet.get('kind');
  const only = sheet.keysUnder('clauses').length === 1 ? sheet.get('clauses.0.kind') : undefined;
  if (only === 'untouchable') return 'keep';
  if (only === 'ration' || only === QUOTA || only === BARRED_BUYER) return only;
  if (isElectionSheet(sheet)) return 'election';
  return Object.hasOwn(sheet.words.starts, kind) ? (kind as StartingPoint) : undefined;
}

export function ProposePage({ sheet, form }: { readonly sheet: Sheet; readonly form: TextForm }) {
  const { visit, words } = sheet;
  const start = inferStartingPoint(sheet);
  const [name, hint] = start ? words.starts[start] : [words.question.join(' ')];
  // Keep showing a form that has been filled in, even if its subject no longer exists.
  const kind = MEASURE_KINDS.find((one) => one === sheet.get('kind'));
  const onResolution = describeResolutionForm(sheet);
  const lack =
    onResolution?.lack || (kind && sheet.isBlank('prose') && !visit.refused && whyNothingToPropose(sheet, kind));
  const isIdea = start === 'resolution' && !onResolution;
  const isShortForm = start === 'quota' || start === 'ration' || start === BARRED_BUYER;
  return (
    <>
      <p class="when">
        <a href="/proposals/new">{words.question.join(' ')}</a>
      </p>
      <Headline detail={start !== 'resolution' && !lack && hint}>
        <b>{onResolution?.headline ?? name}</b>
      </Headline>
      {lack && <p class="big">{lack}</p>}
      {sheet.get('kind') === 'adopt-protocol' && !isShortForm && hasNoProtocol(sheet) && <ModelLinks visit={visit} />}
      <NewMeasureErrorSummary sheet={sheet} />
      {!lack && (
        <ProposalForm sheet={sheet} form={form} action="/proposals">
          <input type="hidden" name="writtenAgainst" value={visit.community?.charterRevision} />
          {!sheet.isBlank('forItem') && <input type="hidden" name="forItem" value={sheet.get('forItem')} />}
          <div class="acts">
            <button class="btn">{skipsPreview(sheet) ? words.urgent.act : words.act}</button>
          </div>
          <p class="soft">{isUrgentSheet(sheet) ? words.urgent.next : isIdea ? words.nextForResolution : words.next}</p>
        </ProposalForm>
      )}
    </>
  );
}
