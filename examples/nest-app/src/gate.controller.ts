import { Controller, Get } from '@nestjs/common';
import { QueryBus } from '@nestjs/cqrs';
import { ApiBearerAuth, ApiHeader } from '@nestjs/swagger';
import { ForLinkedPersons, ForRoles, Read, Viewing, type Viewer } from 'biolithic';
import { NeedsNoGateKey } from './gate-key.guard.js';
import { Gate } from './gate.service.js';

@Controller('gate')
export class GateController {
  constructor(
    private readonly gate: Gate,
    private readonly queries: QueryBus,
  ) {}

  /** For the screen at the gate. Biolithic does not check this route: our own guard does. */
  @Get('warnings')
  @ApiHeader({ name: 'Gate-Key' })
  warnings(): string[] {
    return [...this.gate.warnings.values()];
  }

  /** Tells a steward the id to put in GATE_STEWARD. She sends her Biolithic token, or is signed in. */
  @Get('steward')
  @ApiBearerAuth()
  @NeedsNoGateKey()
  @ForRoles('steward')
  steward(@Viewing() { person }: Viewer): string {
    return person;
  }

  @Get('rules')
  @ApiBearerAuth()
  @NeedsNoGateKey()
  @ForLinkedPersons()
  async rules(@Viewing() { person }: Viewer): Promise<string[]> {
    const { rows } = await this.queries.execute(new Read('/protocols', { as: person }));
    return rows.map(({ title }) => title);
  }
}
