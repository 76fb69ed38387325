// Texts for neighbouring communities.
import type { Words } from '../en/index.ts';

export const neighbours: Words['neighbours'] = {
  title: 'Vizinhos',
  about: 'As comunidades que acompanhamos na Rede Biolithic. Somos testemunhas dos seus registos.',
  none: 'Ainda não temos vizinhos.',
  communities: 'Comunidades',
  rules: {
    title: 'Últimas regras dos vizinhos',
    none: 'Nenhum vizinho tem ainda um protocolo em vigor.',
    adopt: 'Adotar aqui',
    whoCan: 'Qualquer membro pode propor que adotemos uma destas regras.',
  },
  stories: {
    title: 'Últimas histórias dos vizinhos',
    none: 'Ainda não encontrámos histórias. Verificamos de hora a hora.',
  },
  standing: {
    intact: 'Não encontrámos alterações aos seus registos anteriores.',
    unchecked: 'Ainda não verificámos o seu registo.',
    changed: (day) => `A ${day} descobrimos que os seus registos anteriores tinham mudado.`,
  },
  troubles: {
    silent: (since) => `Não responde desde ${since}. As novidades podem estar desatualizadas.`,
    nonsense: (since) =>
      `Não conseguimos ler as suas respostas desde ${since}. As novidades podem estar desatualizadas.`,
    'other-key': (since) =>
      `Desde ${since}, este endereço usa outra chave, pelo que não podemos verificar o registo. Pergunte-lhes o que aconteceu.`,
  },
  breaches: {
    rewritten: {
      title: (name) => `${name} reescreveu o seu histórico`,
      text: (day, entries) =>
        `Tinha assinado um registo com ${entries} entradas. A ${day} mostrou-nos um que não corresponde. Isto também pode acontecer após restaurar uma cópia de segurança antiga. Pergunte-lhes o que aconteceu.`,
    },
    shortened: {
      title: (name) => `${name} perdeu parte do seu histórico`,
      text: (day, entries) =>
        `Tinha assinado um registo com ${entries} entradas. A ${day} faltavam algumas, como acontece após restaurar uma cópia de segurança antiga. Pergunte-lhes o que aconteceu.`,
    },
  },
  look: 'Ver as provas',
  witness: {
    title: 'Como verificamos o seu registo',
    how: 'De hora a hora, pedimos-lhe a prova de que apenas acrescentou entradas ao registo. Todos os dias guardamos um ponto de controlo assinado, se houver entradas novas.',
    kept: (day, entries) => `Ponto de controlo guardado a ${day}: ${entries} entradas`,
    before: 'O ponto de controlo que assinou antes',
    after: 'O ponto de controlo que assinou depois',
    key: 'Chave pública',
    compare: 'Para ter a certeza de quem se trata, compare-a com a chave nas atas dessa comunidade.',
    removed: 'Esta comunidade já não é nossa vizinha.',
  },
  add: {
    title: 'Adicionar um vizinho',
    label: 'Endereço web da comunidade',
    hint: 'Também tem de usar o Biolithic. Basta uma ligação para qualquer uma das suas páginas.',
    consequence: 'Todos podem ver quem são os nossos vizinhos e o que encontramos nos seus registos.',
    submit: 'Adicionar o vizinho',
    whoCan: 'Os administradores podem adicionar e remover vizinhos.',
  },
  remove: {
    title: 'Remover este vizinho',
    fields: {},
    consequence:
      'Deixamos de mostrar as suas novidades e de verificar o seu registo. O que testemunhámos fica registado.',
    submit: 'Remover o vizinho',
  },
  acts: { NeighbourAdded: 'Adicionou um vizinho', NeighbourRemoved: 'Removeu um vizinho' },
  recordSentences: {
    NeighbourAdded: '{actor} adicionou {name} ({address}) como [vizinho](/neighbours/{neighbour}).',
    NeighbourRemoved: '{actor} removeu o [vizinho](/neighbours/{neighbour}) {name}.',
    'NeighbourHistoryChanged breach=shortened':
      'O nosso [vizinho](/neighbours/{neighbour}) {name} perdeu parte do seu histórico.',
    NeighbourHistoryChanged: 'O nosso [vizinho](/neighbours/{neighbour}) {name} reescreveu o seu histórico.',
    'NeighbourMissed trouble=other-key':
      'O endereço do nosso [vizinho](/neighbours/{neighbour}) {name} passou a usar outra chave.',
    NeighbourMissed: 'Não conseguimos ler os dados do nosso [vizinho](/neighbours/{neighbour}) {name}.',
    NeighbourReachedAgain: 'O nosso [vizinho](/neighbours/{neighbour}) {name} voltou a responder.',
  },
};
