// The form on which a guardian orders a barrier.
import { ArrayMaxSize, IsArray, IsIn, IsUUID, Matches } from 'class-validator';
import { TRANSITS, type CharterEvent, type Transit } from '#community';
import { materialCustodyView } from '#custody';
import { after } from '#kernel';
import { IsInstant, IsText, Optional, PublicText } from '#validation';
import { commandForm } from '#web/command-form/command-form.ts';
import { filterByName, listActiveParties } from '#web/kit/members.ts';
import { sortByName } from '#web/kit/order.ts';
import { parseQueryList } from '#web/kit/query.ts';
import type { Visit } from '#web/visit.ts';
import { OrderBarrier } from '#governance/mandates/mandate.commands.ts';
import { proposalRejections } from '#governance/proposal-state/rejections.ts';

/**
 * The fields of the barrier form. Unlike the command, it has materials, parties and exceptions at the top level, not
 * under `scope`. Leaving materials or parties empty means all of them.
 */
class FilledOrder {
  @IsText(200)
  @PublicText()
  readonly title!: string;

  @IsText(2_000)
  @PublicText()
  readonly reasons!: string;

  @Optional()
  @IsArray()
  @ArrayMaxSize(500)
  @Matches(/^[a-z0-9-]{1,64}$/, { each: true })
  readonly materials?: readonly string[];

  @Optional()
  @IsArray()
  @ArrayMaxSize(500)
  @IsUUID(undefined, { each: true })
  readonly parties?: readonly string[];

  @Optional()
  @IsArray()
  @ArrayMaxSize(500)
  @IsUUID(undefined, { each: true })
  readonly exceptions?: readonly string[];

  @IsIn(TRANSITS)
  readonly transit!: Transit;

  @IsInstant()
  readonly until!: string;
}

const searchOutsiders = (visit: Visit, search: string | undefined) =>
  filterByName(sortByName([...listActiveParties(visit, 'external'), ...listActiveParties(visit, 'carrier')]), search);

async function searchMaterials(visit: Visit, search: string | undefined) {
  const { material } = await visit.read(materialCustodyView);
  return filterByName(
    sortByName(material.scan()).map(({ key, name }) => ({ id: key, name })),
    search,
  );
}

export const barrierForm = commandForm(FilledOrder, {
  path: 'barriers/new',
  subject({ viewer, words }) {
    if (!viewer.roles.includes('guardian')) throw proposalRejections.GuardianRequired();
    return { title: words.network.locked.title, href: '/barriers' };
  },
  text: (words) => words.guardians.order,
  pickers: { materials: searchMaterials, parties: searchOutsiders, exceptions: searchOutsiders },
  initial: (_, { now, query }) => ({
    title: query['title'] ?? '',
    materials: parseQueryList(query['materials']),
    parties: parseQueryList(query['parties']),
    transit: 'return' as const,
    until: after(now, { hours: 72 }),
  }),
  sends: ({ materials, parties, exceptions = [], ...order }) =>
    Object.assign(new OrderBarrier(), order, {
      scope: { materials: materials ?? 'all', parties: parties ?? 'all-external', exceptions },
    }),
  next: (_, done) =>
    `/barriers/${done.dataOf<Extract<CharterEvent, { type: 'BarrierRaised' }>>('BarrierRaised').proposal}`,
});
