// The forms on which somebody gives up a role: the term that they are serving, or one that they have won.
import { IsBoolean } from 'class-validator';
import { OFFICES } from '#community';
import { LayDownRole } from '#community/membership/office.commands.ts';
import { myPageSubject, renderSuccessorOffers } from '#web/pages/community/membership/membership.forms.tsx';
import { notFound } from '#http';
import { Optional } from '#validation';
import { commandForm } from '#web/command-form/command-form.ts';
import { eitherOrKind } from '#web/command-form/fields.tsx';
import type { Visit } from '#web/visit.ts';
import { describeWonTerm } from '../proposals/won-terms.tsx';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { findVotesWon, listWonTerms } from '#governance/protocol-status/won-terms.queries.ts';
import { DeclineRole } from '#governance/enactment/enactment.commands.ts';

class SteppingDown extends LayDownRole {
  @Optional()
  @IsBoolean()
  readonly declines?: boolean;
}

async function loadOwnRole(visit: Visit) {
  const { role: asked = '' } = visit.params;
  const role = OFFICES.find((one) => one === asked) ?? notFound('role', asked);
  const tables = await visit.read(protocolStatusView);
  const won = findVotesWon(listWonTerms(tables), { person: visit.viewer.person ?? '', role });
  const details = won.map((id) => <p>{describeWonTerm(visit, role, tables.proposal.require(id))}</p>);
  return { ...myPageSubject(visit), role, hasWon: won.length > 0, details };
}

export const steppingDownForm = commandForm(SteppingDown, {
  path: 'roles/:role/resignation',
  async subject(visit) {
    const own = await loadOwnRole(visit);
    const which = visit.words.membership.stepDown.which({ role: visit.words.joining.mine.roles[own.role] });
    return { ...own, details: [<p class="big">{which}</p>, renderSuccessorOffers(visit, [own.role]), own.details] };
  },
  text: (words) => words.membership.stepDown,
  lists: { declines: eitherOrKind(({ membership: { stepDown } }) => [stepDown.keeps, stepDown.declines]) },
  initial: ({ hasWon }) => (hasWon ? { declines: false } : {}),
  sample: () => ({}),
  sends: ({ role }) => Object.assign(new LayDownRole(), { role }),
  sequel: ({ role, declines }) => (declines ? Object.assign(new DeclineRole(), { role }) : undefined),
});

export const decliningForm = commandForm(DeclineRole, {
  path: 'roles/:role/declining',
  subject: loadOwnRole,
  text: (words) => words.membership.decline,
});
