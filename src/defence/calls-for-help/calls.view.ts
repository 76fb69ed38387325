// The view of calls for help and their pledges.
import type { CharterEvent } from '#community';
import { isSamePlace, moveOf, type GatheringEvent, type RecordedMove } from '../gatherings/index.ts';
import type { IncidentEvent } from '../incidents/index.ts';
import { instantOf } from '#kernel';
import { json, oneOf, redactRows, temporal, view, type RowsOf } from '#runtime';
import type { Appeal, CallEvent, Need, Occasion } from './call.events.ts';
import type { PledgeState } from './call.ts';
import { endAfterMove, pledgeAfterMove } from './following.ts';

const tables = {
  call: temporal(
    {
      occasion: oneOf<Occasion>(),
      subject: 'text',
      by: 'text',
      title: 'text',
      message: 'text?',
      where: 'text',
      until: 'instant',
      needs: json<readonly Need[]>(),
      openedAt: 'instant',
      /** When the call was ended early. Stays null if the call simply passes its deadline. */
      endedAt: 'instant?',
      isPublic: 'boolean',
    },
    [['subject']],
  ),
  /** One row for each pledge. The helper's `name` is encrypted. */
  pledge: temporal(
    {
      call: 'text',
      need: 'integer',
      amount: 'integer',
      dueAt: 'instant',
      by: 'text?',
      name: 'text?',
      state: oneOf<PledgeState>(),
    },
    [['call']],
  ),
  /** A row for each pledge that fell open because its helper left the community. */
  released: temporal({}),
  /** The ids of the calls for each incident, gathering or rally, and whether an ordinary vote has ratified that rally. */
  calls: temporal({ ids: json<readonly string[]>(), isRatified: 'boolean' }),
  /** The ids of the pledges for each call of a gathering, which move with it. */
  pledges: temporal({ ids: json<readonly string[]>() }),
};

type Rows = RowsOf<typeof tables>;

const toAppealColumns = ({ title, message, where, until, needs, isPublic }: Appeal) => ({
  title,
  message: message ?? null,
  where,
  until,
  needs,
  isPublic: isPublic === true,
});

function endCalls(rows: Rows, calls: readonly string[] | undefined, time: number): void {
  for (const call of calls ?? [])
    if (rows.call.cell(call, 'endedAt') === null) rows.call.change(call, { endedAt: instantOf(time) });
}

function moveCall(rows: Rows, call: string, move: RecordedMove): void {
  const { endedAt, until, where } = rows.call.require(call);
  if (endedAt !== null) return;
  // A call that names a place of its own, such as a side entrance, keeps it.
  const place = isSamePlace(where, move.from.where) ? move.to.where : where;
  if (move.at < until) rows.call.change(call, { until: endAfterMove(until, move), where: place });
  for (const id of rows.pledges.cell(call, 'ids') ?? [])
    rows.pledge.change(id, pledgeAfterMove(rows.pledge.require(id), move));
}

export const callsView = view<CallEvent | IncidentEvent | GatheringEvent | CharterEvent>()({
  name: 'calls-for-help',
  version: 4,
  tables,
  withoutWithdrawn: (past, present, { person }) => ({
    call: redactRows(past.call, (row) => {
      const { title, message } = row.by === person ? row : present.call.require(row.key);
      return { ...row, title, message };
    }),
  }),
  project: {
    CallForHelpOpened({ data, time }, rows) {
      const { call, occasion, subject, by } = data;
      rows.call.open(call, {
        occasion,
        subject,
        by,
        ...toAppealColumns(data),
        openedAt: instantOf(time),
        endedAt: null,
      });
      const { ids = [], isRatified = false } = rows.calls.current(subject) ?? {};
      rows.calls.put(subject, { ids: [...ids, call], isRatified });
    },
    CallForHelpChanged: ({ data }, rows) => rows.call.change(data.call, toAppealColumns(data)),
    CallForHelpEnded: ({ data, time }, rows) => endCalls(rows, [data.call], time),
    IncidentClosed: ({ data, time }, rows) => endCalls(rows, rows.calls.cell(data.incident, 'ids'), time),
    GatheringChanged(event, rows) {
      const move = moveOf(event);
      if (move) for (const call of rows.calls.cell(event.data.gathering, 'ids') ?? []) moveCall(rows, call, move);
    },
    GatheringCancelled: ({ data, time }, rows) => endCalls(rows, rows.calls.cell(data.gathering, 'ids'), time),
    EmergencyRatified({ data: { decision, stands } }, { calls }) {
      if (stands?.kind === 'rally') calls.put(decision, { ids: calls.cell(decision, 'ids') ?? [], isRatified: true });
    },
    EmergencyAnnulled({ data, time }, rows) {
      const rally = rows.calls.current(data.proposal);
      if (!rally?.isRatified) endCalls(rows, rally?.ids, time);
    },
    HelpPledged({ data: { pledge, call, need, amount, dueAt, by = null, name = null } }, rows) {
      rows.pledge.open(pledge, { call, need, amount, dueAt, by, name, state: 'on-its-way' });
      if (rows.call.cell(call, 'occasion') === 'gathering')
        rows.pledges.put(call, { ids: [...(rows.pledges.cell(call, 'ids') ?? []), pledge] });
    },
    PledgeConfirmed: ({ data: { pledge, dueAt } }, rows) => rows.pledge.change(pledge, { dueAt, state: 'on-its-way' }),
    PledgeArrived: ({ data: { pledge, amount } }, rows) => rows.pledge.change(pledge, { amount, state: 'here' }),
    PledgeWithdrawn({ data: { pledge, because } }, rows) {
      rows.pledge.change(pledge, { state: 'withdrawn' });
      if (because) rows.released.open(pledge, {});
    },
    PledgeRemoved: ({ data }, rows) => rows.pledge.change(data.pledge, { state: 'removed' }),
  },
});
