// Notices in European Portuguese.
import type { Phrases } from './letters.ts';

const OFFICES = new Map(
  Object.entries({
    steward: 'administrador',
    keeper: 'fiel de armazém',
    guardian: 'guardião',
    chronicler: 'cronista',
    auditor: 'auditor',
    arbiter: 'árbitro',
  }),
);

/** An appointment's title is a role, or the name of the party to represent. */
const office = (title: string): string => OFFICES.get(title) ?? `representante de ${title}`;

export const PORTUGUESE: Phrases = {
  of: {
    confirmation: ({ title, code }) => [
      `Confirme o seu endereço: ${code}`,
      `Alguém pediu para receber os avisos de ${title} neste endereço.\n\nSe o pedido foi seu, confirme-o com este código: ${code}`,
    ],
    hearing: ({ title }) => [
      `Foi impugnada uma votação que lhe diz respeito: ${title}`,
      `A votação de «${title}» foi impugnada. Como a proposta é sua ou lhe diz respeito, pode pronunciar-se antes de os árbitros decidirem.`,
    ],
    arbiter: ({ title }) => [
      `Cabe-lhe arbitrar uma impugnação: ${title}`,
      `O seu nome foi sorteado para arbitrar a impugnação da votação de «${title}». Sem maioria de pareceres no prazo, a decisão mantém-se.`,
    ],
    'case-opened': ({ title, at }) => [
      `Há um caso que lhe diz respeito: ${title}`,
      `Foi aberto um caso sobre «${title}» e pode apresentar a sua versão. Faça-o em breve: a decisão pode ser tomada sem si, o mais tardar até ${at}.`,
    ],
    'case-judge': ({ title, at }) => [
      `O sorteio atribuiu-lhe um caso: ${title}`,
      `Coube-lhe, por sorteio, decidir um caso sobre «${title}». Leia as duas versões e dê o seu parecer até ${at}.`,
    ],
    'case-closed': ({ title }) => [
      `Um caso foi encerrado: ${title}`,
      `Foi encerrado um caso sobre «${title}» que lhe diz respeito. A página do caso mostra o resultado e o que pode fazer a seguir.`,
    ],
    'on-paper': ({ title }) => [
      `Ficou registado que votou em papel: ${title}`,
      `Dois membros de uma mesa de voto declararam que votou lá sobre «${title}». Se tinha votado online, esse voto foi retirado. ` +
        'Se não votou em papel, peça-lhes que corrijam o registo antes do fecho das urnas ou impugne a votação.',
    ],
    objection: ({ title }) => [
      `O seu direito de voto foi contestado: ${title}`,
      `Um membro contesta o seu direito de votar sobre «${title}». Se dois administradores lhe derem razão, o seu nome sai do caderno eleitoral. ` +
        'Se discorda, fale já com eles. Depois da votação, pode impugná-la.',
    ],
    trustee: ({ title, at }) => [
      `Precisamos da sua chave: ${title}`,
      `A votação de «${title}» encerrou e uma das chaves está à sua guarda. Entregue-a até ${at}. ` +
        'Sem chaves suficientes, não é possível abrir os votos e a votação fica sem efeito.',
    ],
    suspension: ({ title, at }) => [
      `Os seus direitos de membro foram suspensos: ${title}`,
      `Dois administradores de ${title} suspenderam os seus direitos de membro. Pode recorrer até ${at}. O motivo e a duração estão na sua página.`,
    ],
    judge: ({ title }) => [
      `Cabe-lhe julgar um recurso: ${title}`,
      `Um membro de ${title} recorreu de uma suspensão, e o seu nome foi sorteado para julgar o recurso. Sem decisão no prazo, a suspensão termina.`,
    ],
    emergency: ({ title, at }) => [
      `Sessão de emergência: ${title}`,
      `Foi convocada a sessão de emergência «${title}» para ${at}. Decide quem estiver presente, com efeito imediato. Consulte a ordem de trabalhos.`,
    ],
    relinking: ({ title, at }) => [
      `Alguém pediu acesso em seu nome: ${title}`,
      `Dois administradores de ${title} confirmaram um novo acesso em seu nome, que substitui o atual a partir de ${at}. ` +
        'Se o pedido não foi seu, cancele-o na sua página ou peça a um administrador que o faça.',
    ],
    striking: ({ title, at }) => [
      `Continua por cá? ${title}`,
      `Dois administradores de ${title} julgam que faleceu ou mudou de residência. Só será membro até ${at}. ` +
        'Se for engano, diga-o na sua página ou a um administrador.',
    ],
    refusal: ({ title }) => [
      `O seu pedido de adesão foi recusado: ${title}`,
      `Um administrador de ${title} recusou o seu pedido de adesão. Pode recorrer: nesse caso, decide outro administrador.`,
    ],
    'vote-opens': ({ title, at }) => [`Votação aberta: ${title}`, `Pode votar a proposta «${title}» até ${at}.`],
    'vote-closes': ({ title, at }) => [
      `Ainda não votou: ${title}`,
      `A votação de «${title}» está aberta até ${at}. Ainda falta o seu voto.`,
    ],
    result: ({ title, result, at }) => [
      `Resultado: ${title}`,
      `Resultado da votação da proposta «${title}»: ${result}.${at === '' ? '' : ` Se houve irregularidades, pode impugnar a votação até ${at}.`}`,
    ],
    freeze: ({ title, at }) => [
      `A sua proposta vai a votos: ${title}`,
      `O texto de «${title}» foi fixado. A votação decorre a partir de ${at}.`,
    ],
    inadmissible: ({ title }) => [
      `A sua proposta não foi admitida: ${title}`,
      `Um administrador não admitiu «${title}». O motivo está na página da proposta. Com o apoio de outros membros, ainda pode avançar.`,
    ],
    rebase: ({ title }) => [
      `A sua proposta precisa de novo texto: ${title}`,
      `A proposta «${title}» foi aprovada, mas aquilo que altera mudou entretanto. Reescreva-a, para voltar à discussão, ou retire-a.`,
    ],
    veto: ({ title }) => [
      `A sua proposta foi vetada: ${title}`,
      `Os guardiões vetaram «${title}». Os inscritos no caderno eleitoral votam agora se a proposta avança apesar do veto.`,
    ],
    ruling: ({ title }) => [
      `Impugnação concluída: ${title}`,
      `Terminou o processo de impugnação da votação de «${title}».`,
    ],
    appointment: ({ title, at }) => [
      `Tem um novo cargo: ${office(title)}`,
      `Foi-lhe atribuído o cargo de ${office(title)}${at === '' ? '' : `, até ${at}`}.`,
    ],
    'term-ends': ({ title, at }) => [
      `O seu mandato está a terminar: ${office(title)}`,
      `O seu mandato de ${office(title)} dura até ${at}, salvo renovação por votação.`,
    ],
    sunset: ({ title, at }) => [
      `Um protocolo está a terminar: ${title}`,
      `O protocolo «${title}» só vigora até ${at}, salvo renovação por votação.`,
    ],
    'delegate-gone': ({ title }) => [
      `A sua delegação de voto terminou: ${title}`,
      `A pessoa em quem delegou o voto já não é membro de ${title}. Nas próximas votações, vote diretamente ou delegue noutra pessoa.`,
    ],
    correction: ({ title }) => [
      `Uma quantidade foi corrigida: ${title}`,
      `Foi corrigido um registo de um lote de ${title} que lhe diz respeito, ou a uma entidade que representa.`,
    ],
    'offer-lapses': ({ title, at }) => [
      `Uma oferta está prestes a caducar: ${title}`,
      `Há uma oferta de um lote de ${title} para si ou para uma entidade que representa. É válida até ${at}.`,
    ],
    session: ({ title, at }) => [`Sessão: ${title}`, `A sessão «${title}» está convocada para ${at}.`],
    'session-off': ({ title, at }) => [
      `Sessão cancelada: ${title}`,
      `A sessão «${title}», marcada para ${at}, foi cancelada.`,
    ],
    alarm: ({ alarm, at }) => [`Alarme: ${alarm}`, `Alarme dado: ${at}. Abra o incidente para saber o que fazer.`],
    'call-for-help': ({ title, at }) => [
      `Precisa-se de ajuda: ${title}`,
      `É precisa ajuda até ${at}. Veja o que falta e diga o que pode fazer.`,
    ],
    token: ({ at }) => [
      'Um novo token em seu nome',
      `Foi criado um token que permite agir em seu nome, com data de ${at}. Se não o pediu, avise quem gere o serviço.`,
    ],
  },
  showOfHands: ({ title, at }) => [
    `A decidir em sessão: ${title}`,
    `A proposta «${title}» será decidida por braço no ar na sessão de ${at}. Não há votação online, por isso compareça se quiser votar.`,
  ],
  alarms: {
    hurt: 'Alguém está ferido',
    heat: 'Demasiado quente',
    leak: 'Fuga',
    'break-in': 'Arrombamento',
    other: 'Algo está mal',
    sabotage: 'Sabotagem',
  },
  more: 'Mais informações:',
  binding: 'Recebe este aviso porque dele depende uma decisão que lhe diz respeito. Não é possível desativá-lo.',
  optional: 'Recebe este aviso porque indicou este endereço. Para deixar de receber avisos:',
  choose: 'Para escolher os avisos ou retirar o endereço:',
  unasked: 'Se não fez este pedido, ignore a mensagem: não receberá mais nenhuma.',
  orOpen: 'Ou abra esta ligação no dispositivo em que tem sessão iniciada:',
};
