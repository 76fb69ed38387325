// Services that other modules inject. They are not in the main index, because worker threads cannot load decorators.
export { Names, namesSchema } from '../directory/names.service.ts';
export { Disclosures } from '../people/disclosures.service.ts';
export { Standing } from '../people/standing.service.ts';
