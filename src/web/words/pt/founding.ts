// Founding a community.
import type { Words } from '../en/index.ts';
import { count, first, masculine } from './grammar.ts';

export const founding: Words['founding'] = {
  few: masculine,
  nothing: 'Ainda não há aqui uma comunidade',
  whoBegins: 'Quem iniciou este serviço tem uma ligação para a criar. Está no terminal onde o serviço corre.',
  another: 'Este comando mostra outra ligação:',
  eachStart: 'O serviço mostra uma nova ligação sempre que arranca.',
  start: 'Criar uma comunidade',
  yours: 'A iniciativa é sua, mas a comunidade é de todos. Cada pessoa tem um voto.',
  name: 'Nome da comunidade',
  founder: 'O seu nome',
  charter: 'Aquilo em que todos concordam',
  charterText: 'Somos nós que decidimos sobre o que recuperamos.',
  rest: (founders, language) => [`${first(founders)} fundadores, ${language}, fuso horário: `, ''],
  founders: 'Fundadores, a contar consigo',
  foundersHint: 'Pelo menos três.',
  language: 'Língua',
  timeZone: 'Fuso horário',
  howToDecide: 'Como vão decidir?',
  changeLater: 'Todas as regras podem ser alteradas mais tarde, por votação.',
  presets: {
    small: {
      name: 'Um pequeno grupo',
      about:
        'A votação começa de imediato e dura três dias. Quando todos tiverem votado, um administrador pode encerrá-la mais cedo. As reuniões podem decidir por braço no ar, e há sessões de emergência.',
    },
    town: {
      name: 'Uma vila',
      about:
        'Os membros têm três dias para ler uma proposta e sete para votar, online ou em papel. A contagem dos boletins leva até mais dois dias. Há sessões de emergência.',
    },
  },
  adjust: 'Ajustar estas regras',
  keepers: 'Os fundadores são também fiéis de armazém',
  keepersHint: 'Os fiéis de armazém pesam o material, e vendem-no ou entregam-no.',
  publicity: 'O que podem mostrar ao público?',
  publicityHint:
    'Em histórias, relatórios e páginas em direto. O registo público mostra sempre as entidades externas que registarem. O local onde o material está guardado nunca é publicado.',
  readRules: 'Ler as regras',
  nextSteps: 'Ver os próximos passos',
  begin: 'Criar a comunidade',
  next: 'O que se segue',
  steps: [
    ['Convida os outros fundadores', 'Basta abrirem uma ligação ou lerem um código.'],
    ['Todos aceitam o texto acima', 'A comunidade fica assim constituída.'],
    ['Convidam as restantes pessoas', 'A partir daí, as regras só mudam por votação.'],
  ],
  needs: (name, missing) => [
    `${name} precisa de`,
    `mais ${masculine(missing)} ${count(missing, 'fundador', 'fundadores')}.`,
  ],
  invite: (i) => `Convide a ${i + 1}.ª pessoa`,
  subject: (name) => `Venha fundar ${name} connosco`,
  oneEach: (day) => `Serve para uma pessoa, uma só vez, até ${day}.`,
  isOver: 'Este convite expirou sem ter sido usado.',
  offerAnew: 'Criar nova ligação',
  replace: 'Enviou à pessoa errada? Crie nova ligação',
  begins: (founders) => `A comunidade fica constituída quando os ${founders} fundadores tiverem aceitado.`,
  tryIt:
    'Para experimentar como segunda pessoa, abra a ligação numa janela privada. Aqui, a sua sessão continua aberta.',
  youToo: 'Ainda não aceitou',
  agree: 'Aceito',
  begun: (founders, name) => [`Os ${founders} fundadores aceitaram.`, `Nasceu ${name}.`],
  inviteAll: 'Convidar as restantes pessoas',
  wait: (founders) => `Já aceitou. A comunidade fica constituída quando os ${founders} fundadores o tiverem feito.`,
  visitor: 'Os fundadores estão a aprovar este texto. Volte quando a comunidade estiver constituída.',
};
