// Words for the columns of an uploaded table, in Portuguese.
import type { ColumnWords } from '#community/sheets/texts.ts';

export const columns: Omit<ColumnWords, 'meanings'> = {
  sheets: 'Este livro tem várias folhas',
  whichSheet: 'Qual deve ser lida?',
  title: 'O que contém cada coluna?',
  how: 'Ainda nada foi registado. Depois, as suas respostas valem também para ficheiros com os mesmos cabeçalhos.',
  toCheck: 'Por favor, verifique',
  missing: (meanings) => `Escolha uma coluna para «${meanings.join('» e outra para «')}».`,
  addColumn:
    'Se o ficheiro não tiver essa coluna, acrescente-a numa folha de cálculo, preencha-a em todas as linhas e volte a carregar o ficheiro.',
  twice: 'Só uma coluna pode ter este significado.',
  read: 'Colunas lidas',
  leftOut: 'Colunas ignoradas',
  unnamed: (column) => `Coluna ${column}`,
  added: new Map(),
  choose: 'Escolha',
  filter: 'Decide que linhas contam',
  unused: 'Ignorada',
  whichLines: 'Que linhas contam?',
  lines: (count, n) => `${count} ${n === 1 ? 'linha' : 'linhas'}`,
  empty: '(em branco)',
  otherValues: 'Qualquer outro valor',
  pastDates: 'Uma data até hoje',
  futureDates: 'Uma data depois de hoje',
  take: 'Incluir',
  skip: 'Ignorar',
  goOn: 'Continuar',
  otherFile: 'Escolher outro ficheiro',
  readAs: 'Como o ficheiro foi lido',
  remembered: 'Foram usadas respostas anteriores para estes cabeçalhos.',
  orChange:
    'Se uma coluna foi mal lida, ou se estas linhas não devem contar, escolha antes «Alterar as colunas», mais abaixo.',
  change: 'Alterar as colunas',
};
