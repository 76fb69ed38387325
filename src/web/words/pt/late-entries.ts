// Entries that were made after the fact.
import type { Words } from '../en/index.ts';

export const lateEntries: Words['lateEntries'] = {
  late: (happened, recorded) => `Registo tardio: aconteceu a ${happened}, registado a ${recorded}`,
  correction: (happened, recorded) => `Correção do registo de ${happened}, feita a ${recorded}`,
  changed: 'Há registos posteriores que alteram esta situação',
  known: 'Esta página mostra o que estava registado nessa altura. Estes registos foram feitos depois:',
  more: 'Há mais: ver todos os registos',
};
