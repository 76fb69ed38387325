// API routes for CO₂e factors.
import { Controller, Get, Post, Put } from '@nestjs/common';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Describes,
  ForLinkedPersons,
  ForRoles,
  Listing,
  Paging,
  Reading,
  Rejects,
  rowOf,
  Views,
} from '#http';
import { toPageOptions } from '#runtime';
import { FIGURE_UNITS } from '../ledger/figures.ts';
import { RemoveCo2eFactor, SetCo2eFactor } from './factor.commands.ts';
import { factorsView } from './factors.view.ts';

const factorRow = rowOf(factorsView.tables.factor, {
  key: 'The material’s code, the unit and any `from`, with spaces between them.',
  unit: { enum: FIGURE_UNITS, description: 'Whether the factor is per kilogram, per litre or per piece.' },
  amount: 'The kilograms of CO₂e avoided by one `unit` of the material.',
  source: 'Where the figure comes from.',
  from: 'The first day on which it holds, until the next factor begins. Null if it holds from the beginning.',
});

@Controller()
export class FactorController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Put('materials/:material/carbon-factor')
  @ForLinkedPersons()
  @Describes(
    'Enter a material’s CO₂e factor',
    'For stewards. With `from`, earlier days keep their factor. Without it, the factor holds in all periods.',
  )
  @Rejects('StewardRequired', 'NotInTheCatalogue')
  set(@Command(SetCo2eFactor) command: SetCo2eFactor, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('materials/:material/carbon-factor/:unit/removal')
  @ForLinkedPersons()
  @Describes('Remove a material’s CO₂e factor', 'For stewards. Its factors for other units stay.')
  @Rejects('StewardRequired', 'NoSuchFactor')
  remove(@Command(RemoveCo2eFactor) command: RemoveCo2eFactor, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get('carbon-factors')
  @ForRoles('member', 'auditor')
  @Describes('List the CO₂e factors that stewards have entered')
  @Answers('Co2eFactor', factorRow, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging) {
    const { position, tables } = await this.views.read(factorsView, at);
    return answer(position, tables.factor.list(toPageOptions({ after: cursor, limit })));
  }
}
