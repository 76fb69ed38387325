// The form on a proposal's page that calls the vote and shows when voting would open and close.
import { after } from '#kernel';
import { formatDuration } from '#web/kit/clause.ts';
import { Field, FieldGroup, PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { requiredTrustees } from '../privacy/on-proposal.page.tsx';
import type { ProposalProps } from './proposal.ts';
import { isReaderAtStake } from './state.ts';
import { rulesFor } from '#community';
import { describeSecondElection } from './rivals.tsx';

/** Two trustees are needed to open the ballots, and the third is a spare. */
const MIN_TRUSTEES = 3;

function TrusteeChoice({ visit, seen: { row, keys = [] } }: ProposalProps) {
  const { calling } = visit.words.decisions;
  const required = requiredTrustees(visit, row);
  const sealed = <input type="hidden" name="sealed:boolean" value="true" />;
  if (required === 0 && keys.length === 0) return sealed;
  const least = Math.max(MIN_TRUSTEES, required + 1);
  const hint = [calling.trusteesHint({ minimum: least }), ...(required === 0 ? [calling.serviceOpens] : [])].join(' ');
  const isTicked = (key: string): boolean => visit.refused?.typed.has(`trustees.${key}`) ?? keys.length >= least;
  return (
    <FieldGroup visit={visit} name="trustees" label={calling.trustees} hint={hint}>
      {sealed}
      {keys.length === 0 && <p>{calling.noKeys}</p>}
      {keys.map(({ key, trustee }) => (
        <label class="tick-box option">
          <input type="checkbox" name={`trustees.${key}`} checked={isTicked(key)} />
          {visit.name(trustee)}
        </label>
      ))}
    </FieldGroup>
  );
}

export function RivalsWarning({ visit, seen: { row, rivals } }: ProposalProps) {
  const { title, admitted, consequence } = visit.words.decisions.calling.rivals;
  if (rivals.length === 0) return null;
  const second = describeSecondElection(visit, row, rivals);
  const conflict = rivals.some(({ frozenAt }) => frozenAt !== null) ? title : admitted;
  return (
    <Section class="yours" title={second ? visit.words.decisions.elections.second.title : conflict}>
      {rivals.map((rival) => (
        <p>
          <a href={`/proposals/${rival.key}`}>{rival.title}</a>
        </p>
      ))}
      <p>{second ?? consequence}</p>
    </Section>
  );
}

export function CallVoteForm({ visit, seen }: ProposalProps) {
  const { row, possible, amendments, keys } = seen;
  const { viewer, say, now, community } = visit;
  const { decisions } = visit.words;
  const { calling } = decisions;
  if (!possible.freeze || !community || seen.council.obstacle || (seen.awaitsInspection && !visit.refused)) return null;
  const rules = rulesFor(row, community.rules);
  const opens = after(now, rules.reading);
  const closes = after(opens, rules.voting);
  // Only a steward may choose a later deadline. A proposer who calls the vote gets the charter's periods.
  const mayChoose = viewer.roles.includes('steward') && !isReaderAtStake(visit, row) && !seen.council.isCurbed;
  return (
    <PostForm action={`/proposals/${row.key}/freeze`} class="yours freeze">
      <input type="hidden" name="textRevision:number" value={row.textRevision} />
      <p>
        {opens === now
          ? calling.opensNow({ closes: visit.formatDeadline(closes) })
          : calling.opensLater({
              reading: formatDuration(visit, rules.reading),
              opens: visit.formatDayAndTime(opens),
              closes: visit.formatDeadline(closes),
            })}{' '}
        {calling.final}
      </p>
      {amendments.some(({ state }) => state === 'open') && (
        <p>
          <a href="#amendments">{decisions.unanswered}</a>
        </p>
      )}
      {keys && <TrusteeChoice visit={visit} seen={seen} />}
      {mayChoose && (
        <details open={Boolean(visit.refused?.typed.get('lastDay'))}>
          <summary>{calling.longer}</summary>
          <Field
            visit={visit}
            name="lastDay"
            type="date"
            min={say.local(closes).slice(0, 'yyyy-mm-dd'.length)}
            label={calling.lastDay}
            hint={calling.lastDayHint({ earliest: say.date(closes) })}
          />
        </details>
      )}
      <div class="acts">
        <button class="btn">{decisions.freeze}</button>
      </div>
    </PostForm>
  );
}
