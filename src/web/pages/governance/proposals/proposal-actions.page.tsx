// The actions on a proposal's page that move it towards a vote. If the reader cannot take one, the page says who can.
import { requiredSponsors } from '#community';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import { isElection } from '#governance/proposal-state/measure.ts';
import { UnableToVoteWarning, UnconfirmedWarning } from '../paper-votes/entering/entering.page.tsx';
import { proposerMayFreezeFrom, TAKEOVER_STATES } from '#governance/proposal-state/proposal.ts';
import { AdmitInPlaceForm, findMeantItem } from '../room/in-place.tsx';
import { AdmitForm } from './admit.page.tsx';
import { describeNextStewards } from './admitters.ts';
import { CallVoteForm, RivalsWarning } from './freeze.page.tsx';
import type { ProposalProps } from './proposal.ts';
import { isAboutReader } from './state.ts';

function describeWhoCanAct({ visit, seen: { row, possible } }: ProposalProps): string[] {
  const { viewer, say } = visit;
  const words = visit.words.decisions.whoCan;
  const isOwn = row.proposer === viewer.person;
  if (row.state === 'submitted' && !possible.admit) return describeNextStewards(visit, row, words.admit);
  if (row.state !== 'deliberation' || possible.freeze || possible.rebase) return [];
  return [
    ...describeNextStewards(visit, row, words.call),
    ...(isOwn ? [words.yourself({ from: say.moment(proposerMayFreezeFrom(row.standsSince)) })] : []),
  ];
}

function WhoCanActNote(props: ProposalProps) {
  const { awaitsMeeting, inRoom, row, council } = props.seen;
  const sentences =
    awaitsMeeting || (council.obstacle && row.state === 'deliberation') || (inRoom && row.state === 'deliberation')
      ? []
      : describeWhoCanAct(props);
  return sentences.length === 0 ? null : (
    <section>
      <p>{sentences.join(' ')}</p>
    </section>
  );
}

/**
 * Lists a proposal's sponsors and offers the reader a button to join them. Enough sponsors can admit a proposal without
 * a steward.
 */
function SponsorsSection({ visit, seen: { row, possible, sponsors, formerSponsors } }: ProposalProps) {
  const { community, say, viewer } = visit;
  const { decisions } = visit.words;
  const at = `/proposals/${row.key}/sponsorship`;
  const namesOf = (people: readonly string[]) => ({
    names: say.list(people.map((one) => visit.nameNotingIfLeft(one))),
  });
  if (!community || (sponsors.length + formerSponsors.length === 0 && !possible.sponsor)) return null;
  const isSponsor = sponsors.some((one) => one === viewer.person);
  return (
    <section>
      {sponsors.length > 0 && <p>{decisions.sponsors(namesOf(sponsors))}</p>}
      {formerSponsors.length > 0 && (
        <p>
          <b>{decisions.formerSponsors(namesOf(formerSponsors))}</b>
        </p>
      )}
      <p>{decisions.sponsorHint({ needed: requiredSponsors(community.rules) })}</p>
      {isSponsor && (
        <p class="foot">
          <a href={`${at}/withdrawal`}>{decisions.forms.unsponsor.title}</a>
        </p>
      )}
      {possible.sponsor && !isSponsor && (
        <ActionButton action={at} class="acts" values={{ 'textRevision:number': row.textRevision }} variant="secondary">
          {decisions.sponsor}
        </ActionButton>
      )}
    </section>
  );
}

function TakeOverOffer({ visit, seen: { row } }: ProposalProps) {
  const { people } = visit;
  const { whoCan: words, forms } = visit.words.decisions;
  const isProposerStillMember = ['member', 'suspended'].includes(people.member.get(row.proposer)?.status ?? '');
  if (isProposerStillMember || !TAKEOVER_STATES.includes(row.state) || isAboutReader(visit, row)) return null;
  return (
    <section>
      <p>{words.orphaned}</p>
      <div class="acts">
        <ButtonLink variant="secondary" href={`/proposals/${row.key}/takeover`}>
          {forms.takeOver.submit}
        </ButtonLink>
      </div>
    </section>
  );
}

function OrdinaryVoteInstead(props: ProposalProps) {
  const { urgent } = props.visit.words.sessions;
  const form = CallVoteForm(props);
  return (
    form && (
      <section class="fold">
        <details open={props.visit.refused?.typed.has('textRevision:number')}>
          <summary>{urgent.voteInstead}</summary>
          <p>
            <b>{props.seen.awaitsMeeting ? urgent.voteCosts : props.visit.words.room.leavesMeeting}</b>
          </p>
          {form}
        </details>
      </section>
    )
  );
}

export function ProposalActions(props: ProposalProps) {
  const { visit, seen } = props;
  const { row, possible } = seen;
  const { decisions } = visit.words;
  const at = `/proposals/${row.key}`;
  if (visit.isPast) return null;
  const admitting = [<AdmitForm {...props} />, <AdmitInPlaceForm visit={visit} row={row} items={seen.replaceable} />];
  return (
    <>
      {seen.council.obstacle}
      {seen.council.endOffer}
      {seen.awaitsMeeting && seen.emergency}
      {seen.table.offer}
      {seen.inRoom}
      {seen.motion}
      <RivalsWarning {...props} />
      {(!seen.awaitsMeeting || isElection(row.measure)) && (
        <UnableToVoteWarning visit={visit} row={row} isAtMeeting={seen.awaitsMeeting} />
      )}
      {(possible.admit || possible.freeze) && <UnconfirmedWarning visit={visit} />}
      {findMeantItem(seen.replaceable) ? admitting.toReversed() : admitting}
      {seen.awaitsMeeting || seen.inRoom ? <OrdinaryVoteInstead {...props} /> : <CallVoteForm {...props} />}
      {possible.rebase && (
        <Section class="yours" title={decisions.rewriting.moved.title}>
          <p>{decisions.rewriting.moved.rewrite}</p>
          <ButtonLink wide href={`${at}/rebase`}>
            {decisions.rewriting.rebase.link}
          </ButtonLink>
        </Section>
      )}
      {visit.viewer.member && (
        <>
          <WhoCanActNote {...props} />
          <SponsorsSection {...props} />
          <TakeOverOffer {...props} />
        </>
      )}
      {!seen.awaitsMeeting && seen.emergency}
    </>
  );
}
