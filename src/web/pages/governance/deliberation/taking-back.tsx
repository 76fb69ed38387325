// Taking a vote back: the offer to the proposer, its form, and the links between the proposal and its copy.
import type { Commands } from '#http';
import { commandForm } from '#web/command-form/command-form.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { Visit } from '#web/visit.ts';
import { loadProposalSubject } from '../proposals/subjects.ts';
import { TakeBackVote } from '#governance/proposals/proposal.commands.ts';
import {
  currentVoteKey,
  findVisibleProposal,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';

export const takeBackForm = commandForm(TakeBackVote, {
  path: 'proposals/:proposal/correction',
  subject: loadProposalSubject,
  text: (words) => words.decisions.takingBack.form,
  next: (_, { id }) => `/proposals/${String(id)}/measure`,
});

export async function renderTakeBackOffer(
  visit: Visit,
  tables: GovernanceTables,
  row: ProposalRow,
  commands: Commands,
) {
  const { key, state, proposer } = row;
  const { offer, form } = visit.words.decisions.takingBack;
  if (visit.isPast || proposer !== visit.viewer.person || (state !== 'frozen' && state !== 'voting')) return null;
  const ballots = tables.ballot.list({ where: { vote: currentVoteKey(row) }, limit: 2 }).rows;
  if (ballots.some(({ voter }) => voter !== proposer)) return null;
  // The view has no other ballot, but only the log knows of every kind. So try the command, which reads the whole roll.
  if (await commands.previewRejection(Object.assign(new TakeBackVote(), { proposal: key }), proposer)) return null;
  return (
    <section class="no-print">
      <p>{offer}</p>
      <div class="acts">
        <ButtonLink variant="secondary" href={`/proposals/${key}/correction`}>
          {form.title}
        </ButtonLink>
      </div>
    </section>
  );
}

export function renderCorrectionLink(visit: Visit, tables: GovernanceTables, { corrects, correctedBy }: ProposalRow) {
  const words = visit.words.decisions.takingBack;
  const other = correctedBy ?? corrects;
  if (other === null) return null;
  const [text, link] = correctedBy ? [words.wasTakenBack, words.seeCorrected] : [words.corrects, words.seeEarlier];
  return (
    <p class="quote">
      {text} {findVisibleProposal(tables, visit.viewer, other) && <a href={visit.to(`/proposals/${other}`)}>{link}</a>}
    </p>
  );
}
