// Asks an idea's author whether to submit it as it stands, or to choose first what it should decide.
import { isDecisionPublic } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import type { Sheet } from '../proposing/fields/sheet.ts';
import { StartingPointList } from '../proposing/propose.page.tsx';
import { STARTING_POINTS, type StartingPoint } from '../proposing/starts.tsx';

export function SubmissionPage({ sheet, row }: { readonly sheet: Sheet; readonly row: ProposalRow }) {
  const { visit, words } = sheet;
  const { ideas } = visit.words.decisions;
  const at = `/proposals/${row.key}`;
  const { common, ...others } = STARTING_POINTS;
  const renderStarts = (starts: readonly StartingPoint[]) => (
    <StartingPointList sheet={sheet} starts={starts.filter((start) => start !== 'resolution')} idea={row.key} />
  );
  const isPublic = isDecisionPublic(visit.viewer, row.key);
  return (
    <div class="idea">
      <a class="back" href={at}>
        {row.title}
      </a>
      <Headline detail={`${ideas.keepsComments} ${isPublic ? ideas.becomesPublic : ''}`}>
        <b>{ideas.propose}</b>
      </Headline>
      <section class="yours">
        <p>{ideas.resolution}</p>
        <ActionButton action={`${at}/submission`} wide>
          {ideas.asItStands}
        </ActionButton>
      </section>
      <h2>{ideas.choose}</h2>
      <div class="starts">
        <section>{renderStarts(common)}</section>
        <section class="fold">
          {Object.entries(others).map(([group, starts]) => (
            <details>
              <summary>{words.groups[group as keyof typeof others]}</summary>
              {renderStarts(starts)}
            </details>
          ))}
        </section>
      </div>
    </div>
  );
}
