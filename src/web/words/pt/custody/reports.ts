// Words for the reports that clauses ask for, in Portuguese.
import type { Words } from '../../en/index.ts';

export const reports: Words['custody']['reports'] = {
  acts: {},
  title: 'Relatórios',
  lead: 'Algumas regras pedem relatórios regulares a quem guarda um material.',
  dueTitle: 'Relatórios por entregar',
  filedTitle: 'Relatórios entregues',
  noneDue: 'Não há relatórios por entregar.',
  noneFiled: 'Ainda não foi entregue nenhum relatório.',
  owes: (party, rule) => `${party} deve um relatório ao abrigo de «${rule}».`,
  due: (when) => `Prazo: ${when}`,
  overdue: (when) => `Em atraso. O prazo era: ${when}`,
  whoFiles: 'Entrega-o quem guarda o material ou o seu representante. Se não tiver conta, fá-lo um fiel de armazém.',
  filedBy: (who, when, isLate) => `Entregue ${isLate ? 'com atraso ' : ''}por ${who} a ${when}`,
  read: 'Ler os relatórios entregues',
  form: {
    title: 'Entregar o relatório',
    fields: {
      statement: {
        label: 'Relatório',
      },
    },
    consequence: 'Os membros podem lê-lo e não pode ser alterado. O prazo do próximo relatório começa agora.',
    submit: 'Entregar o relatório',
  },
};
