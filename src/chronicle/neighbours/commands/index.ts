// The commands on neighbours, for the pages.
export { NeighbourAddress, RemoveNeighbour } from '../neighbour.commands.ts';
