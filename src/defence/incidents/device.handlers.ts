// Command handlers for devices.
import { CommandHandler } from '@nestjs/cqrs';
import { ACCESS_KEYS_STREAM, accessKeysDecider, loadKeyContext } from '#community';
import { DeciderHandler } from '#http';
import { CreateDeviceKey, RaiseAlarmFromDevice } from './device.commands.ts';
import { deviceAlarmDecider, deviceKeyDecider, deviceStream } from './device.ts';
import { loadIncidentOfAlarm, loadScene, loadSite } from './incident.context.ts';
import { incidentFold } from './incident.ts';

@CommandHandler(CreateDeviceKey)
export class CreateDeviceKeyHandler extends DeciderHandler(deviceKeyDecider, CreateDeviceKey, {
  stream: () => ACCESS_KEYS_STREAM,
  context: ({ site }, load, act) => ({ ...loadKeyContext(load, act), isSite: loadSite(site, load) !== undefined }),
}) {}

@CommandHandler(RaiseAlarmFromDevice)
export class RaiseAlarmFromDeviceHandler extends DeciderHandler(deviceAlarmDecider, RaiseAlarmFromDevice, {
  stream: (_, { actor }) => deviceStream(actor),
  context({ kind }, load, act, latestIncidents) {
    // Loading the keys guards the append, so no alarm comes after a revocation.
    const key = load(accessKeysDecider, ACCESS_KEYS_STREAM).find(({ accessKey }) => accessKey === act.actor);
    const latest = latestIncidents[kind];
    return {
      device:
        key?.site === undefined
          ? undefined
          : { name: key.name, scene: loadScene(loadSite(key.site, load), kind, act.newId(), load, act) },
      latest: latest === undefined ? incidentFold.initial : loadIncidentOfAlarm(latest, { by: act.actor, kind }, load),
    };
  },
}) {}
