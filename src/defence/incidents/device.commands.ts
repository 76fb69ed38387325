// Commands for devices that raise the alarm.
import { Transform } from 'class-transformer';
import { IsIn, IsUUID } from 'class-validator';
import { Doc, IsText, NeedsPin, Optional } from '#validation';
import { ALARM_KINDS, type AlarmKind } from './incident.events.ts';

@NeedsPin('access')
export class CreateDeviceKey {
  @Doc('Id of the place or facility where the device is. Its alarms are raised there.')
  @IsUUID()
  readonly site!: string;

  @Doc('What the device is, such as "Gas sensor on tank 2". Its alarms carry this name.')
  @IsText(100)
  readonly name!: string;
}

export class RaiseAlarmFromDevice {
  @Doc('What is wrong.')
  @IsIn(ALARM_KINDS)
  readonly kind!: AlarmKind;

  @Doc(
    'What the device has measured, in words, such as "Methane at 4.2%". A bare number is taken too, and an empty reading as none.',
  )
  // Neither a bare number nor an empty reading may block an alarm.
  @Transform(({ value }: { value: unknown }) => (typeof value === 'number' ? String(value) : value || undefined))
  @Optional()
  @IsText(500)
  readonly reading?: string;
}
