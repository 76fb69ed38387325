// The decider for giving an incident a place after the alarm, or correcting it.
import { isMember, type Membership } from '#community';
import type { PlaceEvent } from '#custody';
import { accept, decider, defined, refuse, type Act } from '#kernel';
import { isRepeat } from './alarm.decider.ts';
import type { LocateIncident } from './incident.commands.ts';
import type { ChosenScene } from './incident.context.ts';
import { INCIDENT_KINDS, sceneOf, type IncidentEvent } from './incident.events.ts';
import { incidentFold, type Incident, type KnownIncident } from './incident.ts';
import { incidentRejections } from './rejections.ts';

interface Context extends Act {
  readonly membership: Membership;
  readonly parts: readonly KnownIncident[];
  readonly scene: ChosenScene;
}

/**
 * Alarms of one kind without a place share an incident, although they may be two emergencies. So the second member to
 * answer must not take the incident away from the place that the first has named.
 */
const mayBeAnotherEmergency = ({ raisers, locatedBy }: KnownIncident, actor: string): boolean =>
  locatedBy !== undefined && locatedBy !== actor && raisers.length > 1 && raisers.includes(actor);

export const locateIncidentDecider = decider<IncidentEvent | PlaceEvent, Incident>()({
  name: 'locating-incident',
  initial: incidentFold.initial,
  evolve: (state, event) =>
    event.type === 'PlaceRegistered' || event.type === 'PlaceRenamed' ? state : incidentFold.evolve(state, event),
  decide: {
    /** The alarms go out again with the place, so that they reach the people whom its plan names. */
    LocateIncident(command: LocateIncident, state: Incident, { membership, parts, scene, actor, now }: Context) {
      if (!isMember(membership) || state.status === 'absent') return refuse(incidentRejections.NoSuchIncident());
      if (state.status !== 'open') return refuse(incidentRejections.IncidentOver());
      if ((command.site === undefined) === (command.newPlace === undefined))
        return refuse(incidentRejections.NeedsOnePlace());
      const { site, open, registration } = scene;
      if (!site) return refuse(incidentRejections.NoSuchSite());
      const move = { formerScene: sceneOf(state, state.kind), scene: sceneOf(site, state.kind) };
      if (move.scene === move.formerScene) return refuse(incidentRejections.IncidentThereAlready());
      if (state.isPlaceConfirmed || parts.length > 0 || mayBeAnotherEmergency(state, actor))
        return refuse(incidentRejections.IncidentPlaceConfirmed());

      const located = { incident: state.incident, by: actor, ...site };
      const partOf = open.status === 'open' ? open.incident : undefined;
      const contacts = scene.contacts.filter((person) => person !== actor);
      // Whoever is on the way to the wrong place must hear of it, even if this place's people have just been alerted.
      const isMove = state.location !== undefined;
      const alarms = INCIDENT_KINDS.filter((kind) => kind in state.alertedAt).map((kind): IncidentEvent => ({
        type: 'AlarmJoined',
        data: {
          ...located,
          kind,
          contacts,
          repeats: !isMove && isRepeat(open, { kind }, now),
          passedOn: true,
          ...(isMove && { correctsPlace: true, ...defined({ wasPartOf: state.partOf }) }),
        },
      }));
      return accept<IncidentEvent | PlaceEvent>(
        ...registration,
        { type: 'IncidentLocated', data: { ...located, ...move, ...defined({ partOf }) } },
        ...alarms,
      );
    },
  },
});
