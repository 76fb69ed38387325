// What any form may say.
import type { Words } from '../en/index.ts';

export const form: Words['form'] = {
  choose: 'Escolha …',
  none: 'Nenhum',
  optional: (label: string) => `${label} (opcional)`,
  unit: 'Unidade',
  search: 'Não está na lista? Procure pelo nome',
  find: 'Procurar',
  cancel: 'Cancelar',
  dropRow: 'Remover esta entrada',
  min: (limit: string) => `Indique ${limit} ou mais.`,
  max: (limit: string) => `Indique ${limit} ou menos.`,
  longest: (limit: string) => `O texto pode ter no máximo ${limit} caracteres.`,
  shorten: (over: string) => `Retire ${over}.`,
  meanwhile: {
    title: 'Guardado entretanto',
    next: 'A sua versão está em baixo. Acrescente o que quiser manter desta, porque será substituída ao guardar.',
  },
  file: {
    largest: (size: string) => `No máximo ${size}.`,
    tooLarge: (size: string) => `Este ficheiro é demasiado grande. Escolha um com ${size} no máximo.`,
    sending: 'A enviar o ficheiro …',
    waiting: 'O formulário será enviado assim que o ficheiro chegar.',
    added: 'O ficheiro está anexado.',
    failed: 'Não foi possível enviar o ficheiro. Volte a escolhê-lo ou continue sem ele.',
    without: 'O ficheiro não está anexado. Continuar sem ele?',
    needsScript: 'Para anexar um ficheiro é necessário JavaScript.',
    remove: 'Remover o ficheiro',
    sentAtOnce:
      'O ficheiro é enviado assim que o escolher. As páginas mostram as fotografias sem a posição GPS, mas qualquer membro pode obter o original inalterado, que pode revelar onde foi tirada.',
    original: 'Qualquer membro pode obter o ficheiro inalterado. Uma fotografia pode revelar onde foi tirada.',
  },
};
