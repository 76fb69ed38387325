// Services that other modules inject. They are not in the main index, because worker threads cannot load decorators.
export { Proofs } from '../proofs.service.ts';
