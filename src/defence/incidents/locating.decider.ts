// The decider for giving alarms a place after they were raised, or moving them to the right one.
import { holdsRole, isMember, type Membership } from '#community';
import type { PlaceEvent } from '#custody';
import { accept, decider, defined, refuse, type Act } from '#kernel';
import { isRepeat } from './alarm.decider.ts';
import type { LocateIncident } from './incident.commands.ts';
import type { ChosenScene } from './incident.context.ts';
import { sceneOf, type IncidentEvent, type MovedAlarms, type Remainder } from './incident.events.ts';
import {
  incidentFold,
  isSameAlarm,
  raiserOf,
  union,
  type Incident,
  type KnownAlarm,
  type KnownIncident,
} from './incident.ts';
import { sortByUrgency } from './name.words.ts';
import { incidentRejections } from './rejections.ts';

interface Context extends Act {
  readonly membership: Membership;
  /** The whole incident, and then its parts. */
  readonly together: readonly KnownIncident[];
  readonly scene: ChosenScene;
}

type Alarms = readonly KnownAlarm[];

const listAlarms = (incidents: readonly KnownIncident[]): KnownAlarm[] =>
  incidents.flatMap(({ alarms }) => alarms).toSorted((a, b) => Number(a.key) - Number(b.key));

/** Whoever named an alarm's place can correct it. */
export const isOwnAlarm = (alarm: KnownAlarm, person: string): boolean =>
  raiserOf(alarm) === person || alarm.locatedBy === person;

/** A sabotage report has a place of its own, so its alarm stays with it. */
export const listMovableAlarms = (incidents: readonly KnownIncident[], person: string, isSteward: boolean): Alarms =>
  listAlarms(incidents).filter((alarm) => !alarm.isReport && (isSteward || isOwnAlarm(alarm, person)));

/** @throws Rejection if it is not clear which alarms a command without `alarms` means */
function findMeantAlarms(incidents: readonly KnownIncident[], actor: string): Alarms {
  const all = listAlarms(incidents);
  const own = all.filter((alarm) => isOwnAlarm(alarm, actor));
  if (own.length > 0) return own.every(({ isReport }) => isReport) ? own : own.filter(({ isReport }) => !isReport);
  // A steward who asks twice must not move somebody else's alarm the second time.
  const hasLostAlarms = incidents.some(({ departed }) => departed.length > 0);
  if (hasLostAlarms || new Set(all.map(raiserOf)).size !== 1) throw incidentRejections.NeedsAlarms();
  return all;
}

/** @throws Rejection unless the actor may move all of them */
function chooseAlarms({ alarms: keys }: LocateIncident, state: KnownIncident, context: Context): Alarms {
  const { together, actor, membership } = context;
  // Alarms of one kind without a place are most likely one emergency. Whose is another can move theirs afterwards.
  if (state.location === undefined) return listAlarms(together);
  const isSteward = holdsRole(membership, 'steward');
  const all = listAlarms(together);
  if (!isSteward && !all.some((alarm) => isOwnAlarm(alarm, actor))) throw incidentRejections.MayNotMoveAlarm();
  const named = keys
    ? all.filter(({ key }) => keys.includes(key))
    : findMeantAlarms(state.partOf ? together.filter(({ incident }) => incident === state.incident) : together, actor);
  if (keys && named.length < keys.length) throw incidentRejections.NoSuchAlarm();
  if (named.some(({ isReport }) => isReport)) throw incidentRejections.IncidentPlaceConfirmed();
  const movable = listMovableAlarms(together, actor, isSteward);
  if (!named.every((alarm) => movable.includes(alarm))) throw incidentRejections.MayNotMoveAlarm();
  return all.filter((alarm) => named.some((one) => isSameAlarm(one, alarm)));
}

/** The incidents that move as they are, with their notes and tasks. None if the alarms must be split off. */
function listMovingIncidents(chosen: Alarms, together: readonly KnownIncident[]): readonly KnownIncident[] {
  if (listAlarms(together).length === chosen.length) return together;
  const isChosen = ({ alarms }: KnownIncident) =>
    alarms.length === chosen.length && alarms.every((alarm) => chosen.includes(alarm));
  return together.filter((one) => one.partOf !== undefined && isChosen(one));
}

function toSplitEvent(chosen: Alarms, { together, actor, newId }: Context): IncidentEvent {
  const stays = (alarm: KnownAlarm) => !chosen.includes(alarm);
  const left = together.flatMap(({ incident, alarms }): Remainder[] => {
    const staying = alarms.filter(stays);
    const first = staying[0] ?? listAlarms(together).find(stays);
    if (!first || staying.length === alarms.length) return [];
    const { kind, by, device, at } = first;
    const kinds = [...new Set(staying.map((alarm) => alarm.kind))];
    return [{ incident, kinds, first: { kind, by, at, ...defined({ device }) } }];
  });
  const alarms = chosen.map(({ alerted: _alerted, locatedBy: _locatedBy, ...alarm }) => alarm);
  return { type: 'IncidentSplit', data: { incident: newId('incident'), by: actor, alarms, left } };
}

function describeMoved(chosen: Alarms, urgent: KnownAlarm, together: readonly KnownIncident[]): MovedAlarms {
  const { at, tappedAt = at, device, reading } = urgent;
  const earlier = together
    .filter(({ alarms }) => alarms.some((alarm) => chosen.includes(alarm)))
    .flatMap(({ moves }) => moves.flatMap(({ moved }) => moved?.formerIncidents ?? []));
  return {
    kinds: sortByUrgency(chosen.map(({ kind }) => kind)),
    raisedAt: tappedAt,
    since: chosen[0]?.at ?? at,
    ...defined({ device, reading }),
    formerIncidents: union(
      earlier,
      together.map(({ incident }) => incident),
    ),
    formerContacts: union(
      chosen.flatMap(({ alerted }) => alerted),
      [],
    ),
  };
}

/** The alarms go out again in one message, which is about the most urgent of them. */
function toMoveEvents(chosen: Alarms, state: KnownIncident, context: Context): IncidentEvent[] {
  const { together, scene, actor, now, newId } = context;
  const [mostUrgent] = sortByUrgency(chosen.map(({ kind }) => kind));
  const urgent = chosen.find(({ kind }) => kind === mostUrgent);
  if (!urgent) throw incidentRejections.NoSuchAlarm();
  const intact = listMovingIncidents(chosen, together);
  const moving = intact.length > 0 ? intact : [{ incident: newId('incident'), alarms: chosen }];
  const scenes = { formerScene: sceneOf(state, state.kind), scene: sceneOf(scene.site ?? {}, state.kind) };
  const whole = scene.open.status === 'open' ? scene.open.incident : moving[0]?.incident;
  const isCorrection = state.location !== undefined;
  const wasPartOf = intact === together ? undefined : together[0]?.incident;
  const passedOn = {
    kind: urgent.kind,
    contacts: scene.contacts.filter((person) => person !== actor),
    passedOn: true,
    ...(isCorrection && { correctsPlace: true as const, ...defined({ wasPartOf }) }),
    moved: describeMoved(chosen, urgent, together),
  } as const;
  // Whoever was told the wrong place must hear of it, even if this place's people have just been alerted.
  const isKnownThere = !isCorrection && isRepeat(scene.open, { kind: urgent.kind }, now);
  return [
    ...(intact.length > 0 ? [] : [toSplitEvent(chosen, context)]),
    ...moving.flatMap(({ incident, alarms }): IncidentEvent[] => {
      const located = { incident, by: actor, ...scene.site };
      const partOf = incident === whole ? undefined : whole;
      return [
        { type: 'IncidentLocated', data: { ...located, ...scenes, ...defined({ partOf }) } },
        { type: 'AlarmJoined', data: { ...located, ...passedOn, repeats: isKnownThere || !alarms.includes(urgent) } },
      ];
    }),
  ];
}

export const locateIncidentDecider = decider<IncidentEvent | PlaceEvent, Incident>()({
  name: 'locating-incident',
  initial: incidentFold.initial,
  evolve: (state, event) =>
    event.type === 'PlaceRegistered' || event.type === 'PlaceRenamed' ? state : incidentFold.evolve(state, event),
  decide: {
    LocateIncident(command: LocateIncident, state: Incident, context: Context) {
      if (!isMember(context.membership) || state.status === 'absent')
        return refuse(incidentRejections.NoSuchIncident());
      if (state.status !== 'open') return refuse(incidentRejections.IncidentOver());
      if ((command.site === undefined) === (command.newPlace === undefined))
        return refuse(incidentRejections.NeedsOnePlace());
      const { site, registration } = context.scene;
      if (!site) return refuse(incidentRejections.NoSuchSite());
      if (sceneOf(site, state.kind) === sceneOf(state, state.kind))
        return refuse(incidentRejections.IncidentThereAlready());
      const chosen = chooseAlarms(command, state, context);
      return accept<IncidentEvent | PlaceEvent>(...registration, ...toMoveEvents(chosen, state, context));
    },
  },
});
