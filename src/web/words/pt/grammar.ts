// Singular and plural, numbers in words, capitals.
import type { TimeLeft } from '../../formats.ts';
import { count, first } from '../en/grammar.ts';

export { count, first };

const MASCULINE = [
  'nenhum',
  'um',
  'dois',
  'três',
  'quatro',
  'cinco',
  'seis',
  'sete',
  'oito',
  'nove',
  'dez',
  'onze',
  'doze',
];
const FEMININE = ['nenhuma', 'uma', 'duas'];

/** Small numbers in words, before a masculine noun: `dois lotes`. */
export const masculine = (n: number): string => MASCULINE[n] ?? String(n);

/** Small numbers in words, before a feminine noun: `duas propostas`. */
export const feminine = (n: number): string => FEMININE[n] ?? masculine(n);

/** The verb or noun that agrees with a number that is already formatted. */
export const agreeing = (shown: string, one: string, many: string): string => (shown === '1' ? one : many);

/** `6 dias`, `18 horas`: how soon something ends. */
export function within({ days, hours, minutes }: TimeLeft): string {
  if (days > 1) return `${days} dias`;
  const allHours = days * 24 + hours;
  return allHours > 0
    ? `${allHours} ${count(allHours, 'hora', 'horas')}`
    : `${minutes} ${count(minutes, 'minuto', 'minutos')}`;
}

/** Names a person's roles without assuming their gender. */
export const hasRoles = (roles: string): string => (roles === 'membro' ? 'é membro' : `tem funções de ${roles}`);

export const ROLES = {
  member: 'membro',
  steward: 'administrador',
  guardian: 'guardião',
  keeper: 'fiel de armazém',
  auditor: 'auditor',
  arbiter: 'árbitro',
  chronicler: 'cronista',
};
