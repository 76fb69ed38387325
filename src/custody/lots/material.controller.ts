// API routes for the catalogue of materials.
import { Controller, Get, Post } from '@nestjs/common';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Describes,
  ForAccessKeys,
  ForLinkedPersons,
  Listing,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  Views,
  answer,
  notFound,
  rowOf,
} from '#http';
import { listMaterials } from '../material-custody/material-custody.queries.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { RegisterMaterial } from './material.commands.ts';

const { tables: shapes } = materialCustodyView;
const materialRow = rowOf(shapes.material, {
  name: 'The material’s name.',
  wasteCode: 'Its code in the European List of Waste; null for a product.',
  productClass: 'The product class, for a material that is not waste.',
  formerNames: { type: 'array', items: { type: 'string' }, description: 'Its earlier names, oldest first.' },
  key: 'The material’s code in the catalogue, such as `pet-flakes`.',
});

@Controller('materials')
export class MaterialController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Add a material to the catalogue',
    'For keepers and stewards. Give either a waste code or a product class.',
  )
  @Rejects('NotACataloguer', 'NotClassified', 'MaterialAlreadyRegistered')
  register(@Command(RegisterMaterial) command: RegisterMaterial, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @Public()
  @ForAccessKeys('read')
  @Describes('List the materials in the catalogue')
  @Answers('Material', materialRow, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging) {
    const { position, tables } = await this.views.read(materialCustodyView, at);
    return answer(position, listMaterials(tables, { after: cursor, limit }));
  }

  @Get(':material')
  @Public()
  @Describes('Get a material by its code')
  @Answers('Material', materialRow)
  async one(@PathId('material') material: string, @Reading() at: Reading) {
    const { position, tables } = await this.views.read(materialCustodyView, at);
    return answer(position, tables.material.get(material) ?? notFound('material', material));
  }
}
