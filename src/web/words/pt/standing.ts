// One member: their roles, suspension, lost devices, and claims to a vote.
import type { Words } from '../en/index.ts';
import { count, feminine, first, hasRoles, masculine } from './grammar.ts';

const GONE = { died: 'faleceu', 'moved-away': 'mudou de residência' };

export const standing: Words['standing'] = {
  member: {
    is: (roles) => `${hasRoles(roles)}.`,
    state: {
      applied: 'quer aderir.',
      refused: 'teve a adesão recusada.',
      suspended: 'tem os direitos suspensos.',
      left: 'saiu.',
      expelled: 'deixou de ser membro, por votação.',
    },
    you: 'É isto que os outros membros veem sobre si.',
    yourPage: 'Ir para a sua página',
    decide: 'Decidir o pedido de adesão',
    does: 'Cargos',
    plain: 'Vota e faz propostas, como qualquer membro.',
    byVote: 'Atribuído por votação',
    since: (day) => `desde ${day}`,
    until: (day) => `até ${day}`,
    resting: 'Não é exercido durante a suspensão.',
    layDown: 'Renunciar',
    layDownOf: (role) => `Renunciar ao cargo: ${role}`,
    actsFor: 'Representa',
    story: 'Percurso',
    asked: 'Pediu para aderir',
    founded: 'Participou na fundação da comunidade',
    letInBy: (name) => `Adesão aprovada por ${name}`,
    registered: 'Tornou-se membro pela lista de residentes',
    left: { left: 'Saiu', expelled: 'Expulsão por votação' },

    vote: 'Atribuir ou retirar um cargo',
    voteHow: 'A decisão é votada por todos. Explique o motivo e apresente a proposta.',
    grant: 'Propor um cargo',
    recall: (role) => `Propor que deixe de ser ${role}`,
    expel: 'Propor a exclusão',
    misspelt: 'O nome está errado',
    misspeltHow: 'Esta pessoa entrou por um registo e não tem conta, por isso é um administrador que corrige o nome.',
    suspend: 'Suspender',
    suspendHow: 'Para o que não pode esperar por uma votação: ameaças, assédio, furto.',
    suspendAct: 'Ver como funciona',
    isLost: 'Perdeu todos os dispositivos. Ver o ponto da situação',
    lost: 'Não consegue entrar',
    lostHow:
      'A pessoa perdeu todos os dispositivos, ou consta da lista de residentes e nunca entrou. ' +
      'Vai obter uma ligação para lhe dar. Outro administrador também tem de a reconhecer.',
    lostAct: 'Devolver o acesso',
    gone: 'Faleceu ou mudou de residência',
    goneHow:
      'Outro administrador tem de confirmar. A pessoa deixa de ser membro duas semanas depois, salvo se ela ou um administrador se opuser.',
    ways: { died: 'Faleceu', 'moved-away': 'Mudou de residência' },
    sayGone: 'Comunicar',
    stewards: 'O que pode fazer como administrador',
  },

  striking: {
    title: (name) => `${name} já não está cá?`,
    moved: (by, name, because) => `${by} diz que ${name} ${GONE[because]}.`,
    next: 'Se outro administrador confirmar, a pessoa deixa de ser membro duas semanas depois. Até lá, ela ou qualquer administrador pode opor-se.',
    confirm: (name) => `Confirmo: ${name} já não está cá`,
    stop: (name) => `Não, ${name} continua cá`,
    ends: (name, when) => `${name} deixa de ser membro ${when}`,
    confirmed: (because) =>
      `Dois administradores dizem que ${GONE[because]}. Até lá, a pessoa ou qualquer administrador pode opor-se.`,
  },

  relinking: {
    title: 'Dispositivos perdidos',
    headline: (n) =>
      n === 0
        ? ['Ninguém está à espera', 'de recuperar o acesso.']
        : [
            `${first(masculine(n))} ${count(n, 'membro', 'membros')}`,
            `${count(n, 'perdeu', 'perderam')} todos os dispositivos.`,
          ],
    how: 'Se alguém perder todos os dispositivos, abra a página dessa pessoa na lista de membros para lhe devolver o acesso.',
    moved: (by, name) => `${by} criou uma ligação para ${name} recuperar o acesso.`,
    unclaimed: (name, day) => `${name} ainda não a abriu. É válida até ${day}.`,
    recognise: (name) => `Esteve ou falou com ${name}?`,
    compare: 'Peça-lhe que leia o número que aparece no novo dispositivo. Confirme apenas se for este:',
    compareSeveral:
      'A ligação foi aberta em vários dispositivos. Peça à pessoa que leia o número no dela e confirme apenas esse:',
    confirm: (number) => `Reconheço a pessoa: ${number}`,
    own: 'Outro administrador também tem de reconhecer a pessoa.',
    confirmed: (names, name, when) =>
      `${names} reconheceram ${name}, que pode usar o novo dispositivo a partir de ${when}. Até lá, ${name} ou qualquer administrador pode cancelar.`,
    stop: 'Cancelar',
    stopFor: (name) => `Cancelar o pedido de ${name}`,
    showLink: 'Voltar a mostrar a ligação',

    link: {
      title: (name) => ['Devolva o acesso', `a ${name}.`],
      subject: (name) => `Volte a ${name}`,
      how: 'Certifique-se de que é a pessoa certa. Peça-lhe que leia o código com o novo dispositivo ou envie-lhe a ligação.',
      next: 'O que se segue',
      steps: [
        ['A pessoa abre a ligação', 'O novo dispositivo mostra um número.'],
        ['Outro administrador reconhece-a', 'Presencialmente ou por telefone, comparando esse número.'],
        [
          'Uma semana depois, recupera o acesso',
          'Mantém o nome, os cargos e os votos. Os dispositivos perdidos deixam de ter acesso.',
        ],
      ],
    },

    back: {
      title: (name) => ['Volte', `a ${name}.`],
      how: 'Recebeu esta ligação de um administrador por ter perdido os seus dispositivos. Abra-a naquele que vai passar a usar.',
      again: 'Já abriu aqui a ligação e passou uma semana? Então deixe em branco.',
      accountFirst: 'Inicie sessão com a conta que vai passar a usar.',
      act: 'Sou eu',
      waits: ['Falta outro administrador', 'confirmar a sua identidade.'],
      tell: 'Fale com um, em pessoa ou por telefone, e diga-lhe este número:',
      later: 'Recupera o acesso uma semana depois. Volte então a abrir esta página.',
      recognised: (when) => ['Dois administradores confirmaram a sua identidade.', `Tem acesso a partir de ${when}.`],
      come: 'Nessa altura, volte a abrir esta página neste dispositivo.',
      over: ['O pedido foi cancelado', 'ou expirou.'],
      ask: 'Peça uma nova ligação a um administrador.',
      another: 'Esta ligação é para alguém que perdeu todos os dispositivos. Peça-lhe que a abra no novo.',
    },
  },

  suspension: {
    title: 'Suspensão',
    back: (name) => `Voltar a ${name}`,
    should: (name) => ['Suspender', `${name}?`],
    is: (name, day) => [`A suspensão de ${name} dura`, `até ${day}.`],
    appeals: (name) => [name, 'recorre de uma suspensão.'],
    suspend: (name) => ['Suspender', `${name}.`],
    grounds: {
      'threat-or-violence': 'ameaçou ou agrediu alguém',
      harassment: 'assediou alguém',
      'taking-of-material': 'desviou material',
      impersonation: 'se fez passar por outra pessoa',
      disruption: 'impediu outros de trabalhar',
    },
    done: {
      'threat-or-violence': 'Ameaçou ou agrediu alguém',
      harassment: 'Assediou alguém',
      'taking-of-material': 'Desviou material',
      impersonation: 'Fez-se passar por outra pessoa',
      disruption: 'Impediu outros de trabalhar',
    },
    says: (who, n, name, what) => `${who} ${count(n, 'afirma', 'afirmam')} que ${name} ${what}.`,
    inConfidence: 'A pessoa, os titulares de cargos e os juízes podem ler os motivos.',
    confirmUntil: (when) => `Outro administrador pode confirmar até ${when}. Se ninguém o fizer, fica sem efeito.`,
    confirm: (day) => `Suspender até ${day}`,
    see: (name) => `Sobre a suspensão de ${name}`,
    what: 'O que significa',
    meaning:
      'Um membro suspenso tem o acesso de um visitante. Não exerce cargos, e o material que guarda fica reservado. Ainda vota nas votações já abertas.',
    canAppeal: (name, when) => `${name} pode recorrer até ${when}. O recurso é decidido por juízes sorteados.`,
    appeal: 'Recorrer na sua página',
    stands: 'A suspensão mantém-se: não houve recurso a tempo, ou os juízes confirmaram-na.',
    answer: (name) => `A resposta de ${name}`,
    judges: 'Os juízes',
    drawn: (names, when) => `Por sorteio, cabe a ${names} decidir até ${when}. Sem decisão, a suspensão termina.`,
    found: (name, finding) => `${name}: ${finding === 'upheld' ? 'justifica-se' : 'não se justifica'}`,
    judge: 'Cabe-lhe julgar este recurso',
    findings: { upheld: 'A suspensão justifica-se', overturned: 'Não se justifica e deve terminar' },
    reasons: 'Os seus motivos',
    decide: 'Decidir',
    lift: 'Levantar já a suspensão',
    ground: 'O que fez esta pessoa?',
    choose: 'Escolha',
    happened: 'O que aconteceu?',
    happenedHint: 'Só a pessoa, os titulares de cargos e os juízes leem isto.',
    howLong: 'Por quanto tempo?',
    days: (n, day) =>
      `${{ 1: 'Um dia', 7: 'Uma semana', 14: 'Duas semanas' }[n] ?? `${first(masculine(n))} dias`}, até ${day}`,
    longest: 'O máximo possível: 30 dias num ano',
    move: 'Pedir confirmação a outro administrador',
    byVote: (name, roles) =>
      `${name} ${hasRoles(roles)}. Só uma votação as pode retirar, por isso os administradores não podem suspender esta pessoa.`,
    none: (name) => `${name} não está sob suspensão.`,
  },

  claims: {
    title: 'Reclamações do direito de voto',
    headline: (n) => [
      n === 0 ? 'Ninguém' : `${first(feminine(n))} ${count(n, 'pessoa', 'pessoas')}`,
      `${n < 2 ? 'reclama' : 'reclamam'} o direito de votar.`,
    ],
    how: 'Votaram sem constar do caderno eleitoral. Cada voto fica à parte, por ler, e conta se dois administradores derem razão à pessoa.',
    until: (when) => `O que não for decidido até ${when} não conta.`,
    voted: (when) => `Votou ${when}`,
    lost: 'O que escreveu foi apagado.',
    found: (name, isUpheld, reason) => `${name}: ${isUpheld ? 'deve contar' : 'não deve contar'}. ${reason}`,
    why: 'Porquê?',
    whyHint: 'Os administradores e a pessoa podem ler o motivo.',
    uphold: 'O voto deve contar',
    reject: 'Não deve contar',
    state: {
      open: 'É preciso o acordo de dois administradores.',
      upheld: 'O voto conta.',
      rejected: 'O voto não conta.',
      undecided: 'Não houve decisão a tempo, por isso o voto não conta.',
    },
  },
};
