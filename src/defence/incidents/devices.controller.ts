// Routes that give a device its key, and take its alarms.
import { Controller, Post } from '@nestjs/common';
import type { AccessKeyCreated } from '#community';
import { AccessKeyAnswer } from '#community/access-keys/access-keys.controller.ts';
import { CommunityKeys } from '#community/access-keys/access-keys.service.ts';
import {
  Acting,
  Answers,
  Command,
  Commands,
  count,
  Creates,
  Describes,
  ForDevices,
  ForLinkedPersons,
  objectOf,
  Rejects,
  uuid,
} from '#http';
import type { Event } from '#kernel';
import { CreateDeviceKey, RaiseAlarmFromDevice } from './device.commands.ts';
import type { Alarm } from './incident.events.ts';

interface RaisedAlarm {
  readonly incident: string;
  readonly position: number;
}

const raisedAlarm = objectOf<RaisedAlarm>({
  incident: uuid('Id of the incident that the alarm has opened or joined.'),
  position: count('The alarm’s position in the log.'),
});

@Controller()
export class DevicesController {
  constructor(
    private readonly commands: Commands,
    private readonly keys: CommunityKeys,
  ) {}

  @Post('devices')
  @ForLinkedPersons()
  @Describes(
    'Create a key for a device, such as a sensor',
    'For stewards. It raises the alarm at one place or facility, and opens nothing else. The secret appears only in ' +
      'this response. List and revoke it under `/access-keys`.',
  )
  @Creates()
  @Answers(AccessKeyAnswer)
  @Rejects('StewardRequired', 'NoSuchSite', 'TooManyDevices')
  async create(@Command(CreateDeviceKey) command: CreateDeviceKey, @Acting() acting: Acting): Promise<AccessKeyAnswer> {
    const ack = await this.commands.run(command, acting);
    const { accessKey } = ack.dataOf<AccessKeyCreated>('AccessKeyCreated');
    return new AccessKeyAnswer(ack, this.keys.secretOf(accessKey), undefined);
  }

  @Post('device-alarms')
  @ForDevices()
  @Describes(
    'Raise the alarm from a device',
    'It is raised at the device’s place, in its name, and goes on like a member’s. Another of the same kind is refused ' +
      'while that incident is open, and for an hour after it was closed. So send it every minute while the reading is bad.',
  )
  @Answers('RaisedAlarm', raisedAlarm)
  @Rejects('NoSuchDevice', 'AlarmAlreadyRaised')
  async raise(
    @Command(RaiseAlarmFromDevice) command: RaiseAlarmFromDevice,
    @Acting() acting: Acting,
  ): Promise<RaisedAlarm> {
    // The event names the place's contacts, whom a device must not learn.
    const { events, position } = await this.commands.run(command, acting);
    const { data } = events[0] as Event<string, Alarm>;
    return { incident: data.incident, position };
  }
}
