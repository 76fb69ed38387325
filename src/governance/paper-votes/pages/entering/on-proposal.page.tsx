// What a proposal's page says about members without a sign-in: before the vote is called, and while it is open.
import { maySee, msOfDuration } from '#kernel';
import { compareNames } from '#web/kit/order.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { privacyOf } from '../../../proposal-state/privacy.ts';
import { isVotingOpen, type ProposalRow } from '../../../protocol-status/protocol-status.queries.ts';
import { EntryList, type VoteProps } from './entering.page.tsx';
import { listEnteringStewards, listFirstDependants, MAX_NAMED, mayEnterBallots, WITHOUT_SIGN_IN } from './entering.ts';

const formatNames = (visit: Visit, people: readonly string[]): string =>
  visit.say.list(people.map((one) => visit.name(one)).toSorted(compareNames));

/** Why members without a sign-in could not vote if the vote were called now. Undefined if they could. */
function whyUnableToVote(visit: Visit, row: ProposalRow) {
  const rules = visit.community?.rules;
  if (!rules || msOfDuration(rules.canvass ?? {}) > 0) return undefined;
  const { privacy, title, prose, measure } = row;
  if ((privacy ?? privacyOf({ title, prose, measure }, rules)) !== 'open') return 'confidential';
  if (!rules.enteredBallots) return 'notAllowed';
  return listEnteringStewards(visit, row).length < 2 ? 'tooFew' : undefined;
}

export function UnableToVoteWarning({ visit, row }: Omit<VoteProps, 'tables'>) {
  const { people, viewer, say } = visit;
  if (!viewer.member || (row.state !== 'submitted' && row.state !== 'deliberation')) return null;
  const count = people.member.count(WITHOUT_SIGN_IN);
  const why = count > 0 && whyUnableToVote(visit, row);
  if (!why) return null;
  const { unable } = visit.words.polling.entering;
  const who =
    count > MAX_NAMED
      ? unable.counted({ formatted: say.number(count) })
      : unable.named({
          names: formatNames(
            visit,
            [...people.member.scan(WITHOUT_SIGN_IN)].map(({ key }) => key),
          ),
        });
  return (
    <section>
      <p>
        <b>{who}</b> {unable[why]} {unable.remedy}
      </p>
    </section>
  );
}

export function EnteredBallotsSection(vote: VoteProps) {
  const { visit, tables, row } = vote;
  if (!row.enteredBallots || !isVotingOpen(row) || !maySee(visit.viewer, ['community'])) return null;
  const voters = listFirstDependants(visit, tables, row).toSorted((a, b) => compareNames(visit.name(a), visit.name(b)));
  const hasMore = visit.people.member.count(WITHOUT_SIGN_IN) > MAX_NAMED;
  if (voters.length === 0 && !hasMore) return null;
  const words = visit.words.polling.entering;
  const stewards = listEnteringStewards(visit, row);
  return (
    <Section id="entered" class="procedure" title={words.title}>
      {stewards.length < 2 ? (
        <p>
          <b>{words.tooFew({ count: stewards.length })}</b>
        </p>
      ) : (
        <p>
          {words.how} {words.who({ names: formatNames(visit, stewards) })}
        </p>
      )}
      <EntryList {...vote} voters={voters} />
      {hasMore && mayEnterBallots(visit, row) && <a href={`/proposals/${row.key}/reminders`}>{words.all}</a>}
    </Section>
  );
}
