// Parties: outsiders who deal with the community, and its facilities.
import type { Words } from '../en/index.ts';
import { count, feminine, first } from './grammar.ts';

export const parties: Words['parties'] = {
  title: 'Entidades externas e instalações',
  back: 'Todas as entidades e instalações',
  headline: (n) => [
    `${first(feminine(n))} ${n < 2 ? 'entidade externa' : 'entidades externas'}`,
    `${n < 2 ? 'trabalha' : 'trabalham'} connosco.`,
  ],
  none: 'Os compradores, os transportadores e as nossas instalações também podem guardar material. Um administrador regista-os aqui. Os fiéis de armazém podem adicionar compradores.',
  search: 'Procurar pelo nome',
  outside: 'De fora',
  own: 'As nossas instalações',
  carrier: 'Transporta material',
  expelled: 'Excluída por votação',
  nobodyActs: 'Sem representante',
  act: (names, n) => `${count(n, 'Representante', 'Representantes')}: ${names}`,

  add: 'Adicionar uma entidade',
  addWhy: 'O nome será público. Um comprador não precisa de conta: um fiel de armazém pode registar a venda.',
  name: 'Nome',
  kind: 'De que tipo é?',
  kinds: {
    external: 'Comprador ou outra entidade externa',
    carrier: 'Transportador',
    facility: 'Uma das nossas instalações',
  },
  enter: 'Adicionar',
  addFacility: {
    title: 'Adicionar uma instalação',
    fields: { name: { label: 'Como se chama?', hint: 'Por exemplo: Forno de vidro' } },
    consequence: 'Passa a ser uma instalação da comunidade. O nome é público.',
    submit: 'Adicionar a instalação',
  },

  is: {
    external: 'é uma entidade externa.',
    carrier: 'transporta material.',
    facility: 'é uma das nossas instalações.',
  },
  since: (day) => `Entidade registada desde ${day}.`,
  standing: {
    retired: 'Foi registada por engano e retirada.',
    allied: 'É nossa aliada, por votação.',
    expelled: 'Foi excluída por votação: não recebe mais nada e só pode entregar o que tem.',
  },
  formerly: (names) => `Antes chamava-se ${names}`,
  retired: 'Registadas por engano',
  affiliates: 'Afiliadas',
  together: 'Quando uma regra limita o que pode levar, o limite é partilhado com estas entidades.',
  noAffiliates: 'Nenhuma. Se outra empresa pertencer ao mesmo grupo, as duas podem partilhar as quotas.',
  remove: 'Remover',
  removeOf: (name) => `Remover ${name} das afiliadas`,
  declare: {
    title: 'Adicionar uma afiliada',
    fields: { affiliate: { label: 'Quem pertence ao mesmo grupo?' } },
    consequence: 'O que a afiliada levar conta para as quotas desta entidade. A afiliação é pública.',
    submit: 'Adicionar a afiliada',
  },
  changes: 'Alterar',
  ally: 'Propor que seja nossa aliada',
  expel: 'Propor a sua exclusão',
  mistake: 'Foi registada por engano? Retire-a',
  askToCorrect: 'O nome está errado, ou foi registada por engano? Um administrador pode corrigir isso.',
  rename: {
    title: 'Corrigir o nome',
    fields: { name: { label: 'O nome correto' } },
    consequence:
      'O nome anterior continua visível na página. Se um protocolo mencionar esta entidade, um segundo administrador tem de confirmar a alteração.',
    submit: 'Guardar o nome',
  },
  proposed: {
    title: (from, to) => `${from} deve passar a chamar-se ${to}?`,
    why: (by) =>
      `A proposta é de ${by}. Como um protocolo menciona a entidade, um segundo administrador tem de confirmar.`,
    act: 'Decidir',
    confirm: 'Confirmar o novo nome',
    keep: 'Manter o nome atual',
  },
  retire: {
    title: 'Retirar esta entidade',
    fields: {},
    consequence: 'Deixa de aparecer nas listas de escolha, mas fica no registo. Não é possível voltar atrás.',
    submit: 'Retirar',
  },
  forMembers: 'Só os membros veem quem a representa e o que guarda.',

  whoActs: 'Quem a representa',
  mayDo: (scope, day) =>
    `Pode ${scope.length > 1 ? 'pedir, receber e entregar' : scope.includes('requests') ? 'pedir' : 'receber e entregar'} material, até ${day}`,
  nobodyAsks:
    'Ninguém, por isso não pode pedir material. Ainda assim, um fiel de armazém pode registar uma venda ou doação.',
  nobodyRuns: 'Ninguém em particular. São os nossos fiéis de armazém que lá trabalham.',
  may: (name) => `Convide alguém. O que poderá fazer em nome de ${name}?`,
  scopes: { requests: 'Pedir material', transfers: 'Receber e entregar material' },
  howLong: 'Por quanto tempo?',
  terms: [(day) => `Três meses, até ${day}`, (day) => `Um ano, até ${day}`, (day) => `Três anos, até ${day}`],
  invite: 'Criar o convite',
  another: 'Convidar outra pessoa',
  invited: 'Convites em aberto',
  showAgain: 'Voltar a mostrar a ligação',
  invitedBy: (name) => `Criado por ${name}`,
  end: 'Terminar',
  endOf: (name) => `Terminar a representação por ${name}`,

  holds: 'O que guarda',
  holdsNothing: 'Nada.',
  lots: 'Ver os lotes',
  asked: 'O que pediu',
  askedNothing: 'Ainda nada.',
  askedRefused: 'Tudo o que pediu foi recusado por uma regra.',
  allAsked: 'Ver tudo, incluindo as recusas',

  link: {
    title: (party) => ['Convide alguém', `para representar ${party}.`],
    subject: (party, name) => `Represente ${party} em ${name}`,
    oneUse: (day) => `Serve para uma pessoa, uma só vez, até ${day}. O acesso é imediato.`,
    back: (party) => `Voltar a ${party}`,
  },
};
