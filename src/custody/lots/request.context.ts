// Loads the state needed to decide on a request.
import { loadCharterAndMembership, material, materialStream, type Charter, type Membership } from '#community';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { loadAccountSummary, EMPTY_ACCOUNT_SUMMARY, type AccountSummary } from '../limits/account.ts';
import type { Holder } from '../lot-state/holder.ts';
import { lotStream } from '../lot-state/lot.events.ts';
import { lotFold, type Lot } from '../lot-state/lot.ts';
import type { RequestMaterial } from './request.commands.ts';
import type { Request } from '../lot-state/request.events.ts';
import { loadHolderIfAny, loadLotsForRequest } from './transfer.context.ts';

export interface RequestContext extends Act {
  readonly charter: Charter;
  /** The actor's membership. */
  readonly membership: Membership;
  /** The party making the request. */
  readonly party: Holder;
  /** The requested lot. Its status is `absent` if the request is for an amount of a material. */
  readonly lot: Lot;
  /** The lot's custodian and owner. Both are the community if the request names no lot. */
  readonly custodian: Holder;
  readonly owner: Holder;
  readonly isCatalogued: boolean;
  /** The lots that may already be on offer for the request. */
  readonly lots: readonly Lot[];
  /** The requesting party's quota use, overdue duties and siphon attempts, which the clauses are checked against. */
  readonly reckoning: AccountSummary;
}

export function loadRequestContext(
  command: RequestMaterial | { readonly request: string },
  load: Load,
  act: Act,
  state: Request,
): Omit<RequestContext, keyof Act> {
  const known = state.status === 'absent' ? {} : state;
  const requested: Partial<RequestMaterial> = 'request' in command ? known : command;
  const { charter, membership } = loadCharterAndMembership(load, act);
  const loadParty = (id: string | undefined) => loadHolderIfAny(id, charter, load);
  const lot = requested.lot === undefined ? lotFold.initial : load(lotFold, lotStream(requested.lot));
  const community = charter.status === 'absent' ? undefined : charter.community;
  const source = lot.status === 'held' ? lot : { custodian: community, owner: community, material: requested.material };
  const party = loadParty(requested.party);
  const code = source.material;
  return {
    charter,
    membership,
    party,
    lot,
    custodian: loadParty(source.custodian),
    owner: loadParty(source.owner),
    isCatalogued: code !== undefined && load(material, materialStream(code)).status !== 'absent',
    lots: loadLotsForRequest(state, load),
    reckoning:
      code === undefined
        ? EMPTY_ACCOUNT_SUMMARY
        : loadAccountSummary(party, { charter, material: code, now: act.now }, load),
  };
}
