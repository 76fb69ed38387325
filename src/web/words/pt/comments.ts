// Changing, hiding and restoring comments.
import type { moderation as english } from '#governance/deliberation/texts.ts';

const ON_RECORD = 'Quem vê o comentário pode ler o motivo.';

export const moderation: typeof english = {
  title: (name) => `Comentário de ${name}`,
  edited: 'editado',
  earlier: 'Versões anteriores',
  more: 'Mais versões',
  hiddenBy: (name, reason) => `${name} ocultou este comentário: «${reason}»`,
  confidential: 'Só quem o escreveu, os administradores e os auditores o podem ler.',
  appealed: 'Quem o escreveu recorreu. Decide um administrador que não seja parte interessada.',
  statement: 'O recurso',
  upheld: (name, reason) => `${name} decidiu que continua oculto: «${reason}»`,
  restored: (name, reason) => `${name} repôs o comentário após recurso: «${reason}»`,
  links: { edit: 'Editar', withdraw: 'Retirar', hide: 'Ocultar', appeal: 'Recorrer', decide: 'Decidir o recurso' },
  edit: {
    title: 'Editar o comentário',
    fields: { text: { label: 'O seu comentário' } },
    consequence: 'A versão anterior continua a poder ser lida.',
    submit: 'Guardar',
  },
  withdraw: {
    title: 'Retirar o comentário',
    fields: {},
    consequence: 'Continua a ver-se que houve um comentário, mas não o que dizia. Não é possível voltar atrás.',
    submit: 'Retirar o meu comentário',
  },
  hide: {
    title: 'Ocultar este comentário',
    fields: { reason: { label: 'Por que motivo o oculta?', hint: ON_RECORD } },
    consequence: 'Só quem o escreveu, os administradores e os auditores o poderão ler. É possível recorrer uma vez.',
    submit: 'Ocultar',
  },
  appeal: {
    title: 'Recorrer da ocultação',
    fields: {
      statement: {
        label: 'Por que motivo deve o comentário ser mostrado?',
        hint: 'Os administradores e os auditores podem ler a resposta.',
      },
    },
    consequence: 'Decide outro administrador. Só pode recorrer uma vez.',
    submit: 'Enviar o recurso',
  },
  restore: {
    title: 'Voltar a mostrar o comentário',
    fields: { reason: { label: 'O seu motivo', hint: ON_RECORD } },
    consequence: 'Não pode voltar a ser ocultado, a menos que seja alterado.',
    submit: 'Voltar a mostrar',
  },
  uphold: {
    title: 'Manter o comentário oculto',
    fields: { reason: { label: 'O seu motivo', hint: ON_RECORD } },
    consequence: 'Fica oculto em definitivo.',
    submit: 'Manter oculto',
  },
};
