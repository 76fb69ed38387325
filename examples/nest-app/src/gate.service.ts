import { Injectable } from '@nestjs/common';

/** What the gate knows. A real one would keep this in a database. */
@Injectable()
export class Gate {
  /** By the event's position, because an event can arrive again after a crash. */
  readonly warnings = new Map<number, string>();

  /** The id of the steward who lets the gate act in her name. It must be the same after a restart, and on every replica. */
  get onDuty(): string | undefined {
    return process.env.GATE_STEWARD;
  }
}
