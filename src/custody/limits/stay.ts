// A stay is the time that a lot spends with one holder. Once it exceeds a clause's limit, the lot is overdue until it
// is handed over.
import { protocolBindingsAt, evaluateClauses, findDwellDeadline, type Charter } from '#community';
import { accept, decider, defineRejections, refuse, SYSTEM_ACTOR, type Act, type Decision } from '#kernel';
import type { LotEvent } from '../lot-state/lot.events.ts';
import { isEmpty, lotFold, type Lot } from '../lot-state/lot.ts';
import type { JudgeStay } from './stay.commands.ts';

const stayRejections = defineRejections({
  NothingToJudge: [
    409,
    'there is no time limit to check for this lot',
    'The service handles this automatically, so you do not need to do anything.',
  ],
});

export const stayDecider = decider<LotEvent, Lot>()({
  ...lotFold,
  decide: {
    /** Uses the clauses in force now, which may have changed since the lot arrived. */
    JudgeStay(
      _: JudgeStay,
      state: Lot,
      { charter, actor, now }: { readonly charter: Charter } & Act,
    ): Decision<LotEvent> {
      if (actor !== SYSTEM_ACTOR || state.status === 'absent') return refuse(stayRejections.NothingToJudge());
      const { lot, material, custodian, owner, heldFrom: since, overdue } = state;
      if (isEmpty(state))
        return accept({ type: 'StayJudged', data: { lot, material, custodian, owner, since, clauses: [] } });
      const stay = { material, party: custodian, since };
      const deadline = findDwellDeadline(charter, stay, now);
      const verdict = evaluateClauses(protocolBindingsAt(charter, now), { act: 'stay', ...stay, at: now });
      const clauses = verdict.allowed ? [] : verdict.denied;
      return accept({
        type: 'StayJudged',
        data: {
          lot,
          material,
          custodian,
          owner,
          since,
          clauses,
          ...(overdue ? { overdue: true as const } : {}),
          ...(clauses.length > 0 || deadline === undefined ? {} : { leaveBy: deadline }),
        },
      });
    },
  },
});
