// A minimal SMTP server (RFC 5321) for tests. It stores the mail that it accepts, and can be set to reject recipients.
import { createServer, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import type { MadeCertificate } from './certificate.ts';

interface Taken {
  readonly to: string;
  /** The raw message: headers, an empty line, the body. */
  readonly message: string;
}

export interface SmtpServer {
  readonly port: number;
  readonly taken: readonly Taken[];
  /** The names that clients gave in `EHLO`. */
  readonly greetings: readonly string[];
  /** The rejection for an address's `RCPT TO`, such as `550 5.1.1 no such mailbox`. */
  readonly answers: Map<string, string>;
  /** Drops open connections, and tells new ones to try again later. */
  busy: boolean;
  /** Takes connections, and answers nothing. They are dropped when that ends. */
  hangs: boolean;
  /** The rejection of every email at one stage: `MAIL`, `RCPT`, or `.` for after its text. */
  readonly refusals: Map<'MAIL' | 'RCPT' | '.', string>;
  close(): Promise<void>;
}

export interface Manners {
  /** With a certificate, the server uses implicit TLS. */
  readonly certificate?: MadeCertificate;
  readonly offersUtf8?: boolean;
  /** A reply that rejects every message after `DATA`. */
  readonly afterData?: string;
}

/** @param port by default, any free port */
export async function smtpServer(port = 0, { certificate, offersUtf8, afterData }: Manners = {}): Promise<SmtpServer> {
  const taken: Taken[] = [];
  const greetings: string[] = [];
  const answers = new Map<string, string>();
  const refusals: SmtpServer['refusals'] = new Map(afterData === undefined ? [] : [['.', afterData]]);
  const sockets = new Set<Socket>();
  const state = { busy: false, hangs: false };
  const serve = (socket: Socket): void => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket)).on('error', () => {});
    const say = (line: string): void => void (state.hangs || socket.write(`${line}\r\n`));
    if (state.busy) return void socket.end('421 4.3.2 come again later\r\n');
    let buffer = '';
    let to = '';
    let inData = false;
    const line = (text: string): void => {
      const [verb = ''] = text.toUpperCase().split(/[ :]/, 1);
      if (verb === 'EHLO') greetings.push(text.slice(5));
      if (verb === 'RCPT') {
        to = /<(.*)>/.exec(text)?.[1] ?? '';
        say(refusals.get('RCPT') ?? answers.get(to) ?? '250 2.1.5 ok');
      } else if (verb === 'DATA') {
        inData = true;
        say('354 go on');
      } else if (verb === 'MAIL') say(refusals.get('MAIL') ?? '250 2.1.0 ok');
      else if (verb === 'QUIT') socket.end('221 2.0.0 bye\r\n');
      else if (verb === 'EHLO' && offersUtf8) say('250-tests\r\n250 SMTPUTF8');
      else say(verb === 'EHLO' ? '250 tests' : '250 2.0.0 ok');
    };
    socket.setEncoding('utf8').on('data', (chunk: string) => {
      buffer += chunk;
      for (;;) {
        const end = inData ? buffer.indexOf('\r\n.\r\n') : buffer.indexOf('\r\n');
        if (end < 0) return;
        const text = buffer.slice(0, end);
        buffer = buffer.slice(end + (inData ? 5 : 2));
        if (!inData) line(text);
        else {
          inData = false;
          if (!refusals.has('.')) taken.push({ to, message: text.replaceAll('\r\n', '\n') });
          say(refusals.get('.') ?? '250 2.0.0 taken');
        }
      }
    });
    say('220 tests ready');
  };
  const server = certificate ? createTlsServer(certificate, serve) : createServer(serve);
  await new Promise<void>((listening) => server.listen(port, '127.0.0.1', listening));
  return {
    port: (server.address() as { port: number }).port,
    taken,
    greetings,
    answers,
    refusals,
    get busy() {
      return state.busy;
    },
    set busy(busy) {
      state.busy = busy;
      if (busy) for (const socket of sockets) socket.destroy();
    },
    get hangs() {
      return state.hangs;
    },
    set hangs(hangs) {
      if (state.hangs && !hangs) for (const socket of sockets) socket.destroy();
      state.hangs = hangs;
    },
    close: () =>
      new Promise((closed) => {
        for (const socket of sockets) socket.destroy();
        server.close(() => closed());
      }),
  };
}
