// Loads what a former member still holds, from the views as they stood when the membership ended.
import { communityView, loadLeaversKeys, membership, memberStream } from '#community';
import { callsView, isOutstanding } from '#defence/calls-for-help';
import { incidentsView } from '#defence/incidents';
import { responderKey, responseView } from '#defence/response';
import { casesView } from '#history/cases';
import type { Act } from '#kernel';
import { handles, type Load } from '#runtime';
import { ListDuties, ReplaceAppealJudges } from './duties.commands.ts';
import { appealJudgesDecider, dutiesDecider, dutiesStream, type Duties } from './duties.ts';

async function loadDuties({ person, endedAt }: ListDuties, load: Load, { now }: Act): Promise<Duties> {
  const awaitsOpinion = (
    judges: readonly string[] | null | undefined,
    opinions: readonly { readonly judge: string }[],
  ) => judges?.includes(person) && !opinions.some(({ judge }) => judge === person);
  const open = await load.closedSet(incidentsView, endedAt, ({ incident }) =>
    Array.from(incident.scan({ state: 'open' }), ({ key }) => key),
  );
  const accessKeys = loadLeaversKeys(load);
  return {
    ...(accessKeys.length > 0 && { accessKeys }),
    pledges: await load.closedSet(callsView, endedAt, ({ call, pledge }) =>
      [...call.scan()]
        .filter(({ endedAt: closedAt, until }) => closedAt === null && now < until)
        .flatMap(({ key }) => [...pledge.scan({ call: key })])
        .flatMap((row) => (row.by === person && isOutstanding(row) ? { call: row.call, pledge: row.key } : [])),
    ),
    incidents: await load.closedSet(responseView, endedAt, ({ responder, task }) =>
      open.filter(
        (incident) =>
          responder.get(responderKey(incident, person)) ??
          [...task.scan({ incident })].some(({ state, by }) => state === 'taken' && by === person),
      ),
    ),
    cases: await load.closedSet(casesView, endedAt, (tables) =>
      [...tables.case.scan({ state: 'open' })].flatMap(({ key, judges, opinions }) =>
        awaitsOpinion(judges, opinions) ? key : [],
      ),
    ),
    appeals: await load.closedSet(communityView, endedAt, ({ suspension }) =>
      [...suspension.scan({ state: 'appealed' })].flatMap(({ key, lot, opinions }) =>
        awaitsOpinion(lot?.judges, opinions) ? key : [],
      ),
    ),
  };
}

export const serviceCommands = [
  handles(dutiesDecider, [ListDuties], {
    stream: ({ person }) => dutiesStream(person),
    context: async (command, load, act) => ({ duties: await loadDuties(command, load, act) }),
  }),
  handles(appealJudgesDecider, [ReplaceAppealJudges], {
    stream: ({ person }) => memberStream(person),
    async context({ person }, load, { now }) {
      const row = await load.closedSet(communityView, load.positionAt(now), ({ suspension }) => suspension.get(person));
      return {
        draw: (row?.state === 'appealed' && row.lot) || undefined,
        belongs: (one: string) => ['member', 'suspended'].includes(load(membership, memberStream(one)).status),
      };
    },
  }),
];
