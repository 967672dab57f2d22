import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../src/base/package-path.ts';
import { questionsOf } from '../../src/lectures/questions-of.ts';
import { LECTURES } from '../../src/lectures/registry.ts';
import { labs } from './in-process.ts';
import { folderWith } from './labs.ts';

const QUESTION = '17/photo-and-list';

test('a question is played with its rule, and without, which a page shows', async () => {
  const page = join(folderWith({}), 'photo.html');
  const kept = await labs(['lecture', QUESTION]);
  const broken = await labs(['lecture', QUESTION, '--without-rule', '--slides', page]);
  expect([kept.exitCode, broken.exitCode]).toEqual([0, 0]);
  expect(`${kept.stdout}${broken.stdout}`).toMatchInlineSnapshot(`
    "Lecture 17: COPS, causal consistency

    17/photo-and-list
      C1 uploads a photo and adds it to the list. C2, in another region, sees the list. Does C2 see the photo?

    The run with the rule (* the deciding step):
          0 µs                messages us-east → eu take 1 s
          0 µs  C1            write photo = a photo
        202 µs  C1 → us-east  put(photo) ⇒ photo = a photo
        446 µs  C1            write photo = a photo → done
        446 µs  C1            write album = photo
        680 µs  C1 → us-east  put(album) ⇒ album = photo
        887 µs  C1            write album = photo → done
        887 µs  C2            read album
       1.09 ms  C2 → eu       get(album)
       1.34 ms  C2            read album → album = nothing
       41.5 ms  us-east → eu  replicate album, after photo
    *  41.8 ms  eu            waits for photo
           1 s  us-east → eu  replicate photo (late) ⇒ photo = a photo
           1 s  eu            album = photo
           1 s  C2            read album → album = photo
           1 s  C2            read photo
           1 s  C2 → eu       get(photo)
           1 s  C2            read photo → photo = a photo
       finally  us-east       album = photo, photo = a photo
                eu            album = photo, photo = a photo

      yes: C2 sees the photo
      because a remote shard waits until what the put depends on has appeared (lecture 17)
      without that rule: labs lecture 17/photo-and-list --without-rule

    Lecture 17: COPS, causal consistency

    17/photo-and-list
      C1 uploads a photo and adds it to the list. C2, in another region, sees the list. Does C2 see the photo?

    The run without the rule (* the deciding step):
          0 µs                messages us-east → eu take 1 s
          0 µs  C1            write photo = a photo
        202 µs  C1 → us-east  put(photo) ⇒ photo = a photo
        202 µs  us-east → eu  replicate photo (on its way)
        446 µs  C1            write photo = a photo → done
        446 µs  C1            write album = photo
        680 µs  C1 → us-east  put(album) ⇒ album = photo
        887 µs  C1            write album = photo → done
        887 µs  C2            read album
       1.09 ms  C2 → eu       get(album)
       1.34 ms  C2            read album → album = nothing
    *  41.5 ms  us-east → eu  replicate album, after photo ⇒ album = photo
       42.1 ms  C2            read album → album = photo
       42.1 ms  C2            read photo
       42.3 ms  C2 → eu       get(photo)
       42.5 ms  C2            read photo → photo = nothing
       finally  us-east       album = photo, photo = a photo
                eu            album = photo

      no: the list names a photo which is not there
      rule switched off: a remote shard waits until what the put depends on has appeared (lecture 17)
      now: A put from another data centre appears as soon as it arrives.

    "
  `);
  const html = readFileSync(page, 'utf8');
  expect(html).toContain('Does C2 see the photo?</h1>');
  expect(html).toContain(`<code>labs lecture ${QUESTION} --without-rule</code>`);
});

test('“what if” is answered by the system without the rule, and the number of the lecture may be left out', async () => {
  const page = join(folderWith({}), 'run.html');
  const { stdout } = await labs(['lecture', 'head-answers', '--html', page]);
  expect(stdout).toMatchInlineSnapshot(`
    "Lecture 10: primary/backup, chain replication, CRAQ

    10/head-answers
      Suppose the head answered an update as soon as the next server has it, instead of the tail. C1 is told that its update is done. Would a read of C2 that follows see the update?

    The run without the rule (* the deciding step):
          0 µs                 messages middle → tail take 5 ms
          0 µs  C1             write x = new
         13 µs  C1 → head      update x = new
         32 µs  head → middle  forward x = new
         32 µs  middle → tail  forward x = new (on its way)
    *    64 µs  head → C1      done
         64 µs  C1             write x = new → done
         64 µs  C2             read x
         74 µs  C2 → tail      read x
         91 µs  tail → C2      old
         91 µs  C2             read x → x = old
       finally  head           x = new
                middle         x = new
                tail           x = old

      no: C2 reads the old value
      rule switched off: the tail answers, when all servers have the update (lecture 10, the question)
      now: The head answers an update as soon as the next server has it.
      with that rule: yes: C2 reads the new value

    "
  `);
  const html = readFileSync(page, 'utf8');
  expect(html).toContain('<code>labs lecture 10/head-answers</code>');
  expect(html).toContain('<p>Answer: no: C2 reads the old value</p>');
  expect(html, 'the page has every message, also those that slides leave out').toContain('AppendEntries');
});

test('labs lecture lists the lectures, a lecture lists its questions, and --all answers them', async () => {
  const lectures = (await labs(['lecture'])).stdout.trimEnd().split('\n');
  expect(lectures).toHaveLength(LECTURES.length + 1);
  expect(lectures[16]).toMatch(/^17 +cops +COPS, causal consistency$/);
  const questions = (await labs(['lecture', '22'])).stdout;
  expect(questions).toMatch(/^next: .* lecture 22\/[\w-]+ /m);
  const answers = (await labs(['lecture', '22', '--all'])).stdout;
  for (const { question, answer } of questionsOf('22').flatMap((lecture) => lecture.questions)) {
    expect(questions).toContain(question);
    expect(questions).not.toContain(` ${answer}\n`);
    expect(answers).toContain(` ${answer}\n`);
  }
});

test('--ask reveals one thing for each Enter', async () => {
  const child = spawn(process.execPath, [packagePath('bin', 'labs.js'), 'lecture', QUESTION, '--ask']);
  let printed = '';
  child.stdout.on('data', (text) => {
    printed += text;
  });
  for (const [shown, hidden] of [
    ['see the photo?', 'because'],
    ['because', 'without that rule'],
  ] as const) {
    await expect.poll(() => printed).toContain(shown);
    expect(printed).not.toContain(hidden);
    child.stdin.write('\n');
  }
  expect(await once(child, 'close')).toEqual([0, null]);
  expect(printed).toContain('without that rule');
});

test('wrong names are told, and questions can be listed without their answers', async () => {
  const wrong = [
    await labs(['lecture', '99']),
    await labs(['lecture', '4/midnite']),
    await labs(['lecture', '17', '--html', 'page.html']),
  ];
  expect(wrong.map(({ exitCode }) => exitCode)).toEqual([2, 2, 2]);
  expect(wrong.map(({ stderr }) => stderr.split('\n')[0])).toMatchInlineSnapshot(`
    [
      "error: there is no lecture 99",
      "error: lecture 4 has no question 'midnite'",
      "error: --html shows only one lecture question, but 14 are selected",
    ]
  `);
  expect(wrong[1]?.stderr).toContain("did you mean 'midnight'?");
  expect((await labs(['lecture', '--questions'])).stdout).toContain(QUESTION);
  const { stdout } = await labs(['lecture', '17', '--questions']);
  expect(stdout).toContain(QUESTION);
  expect(stdout).not.toMatch(/because a remote shard|Lecture 16/);
});

test('a lecture and its questions are found by its subject as well as by its number', async () => {
  const listed = async (name: string) => (await labs(['lecture', name, '--questions'])).stdout;
  expect(await listed('cops')).toContain(QUESTION);
  expect(await listed('cops')).toBe(await listed('17'));
  expect(await listed('cops/photo-and-list')).toBe(await listed('17/photo-and-list'));
  expect((await listed('raft')).match(/^Lecture \d+/gm)).toEqual(['Lecture 5', 'Lecture 6', 'Lecture 7', 'Lecture 8']);
  expect((await listed('raft/figure-8')).match(/\d+\/[\w-]+/g)).toEqual(['7/figure-8']);

  const wrong = [];
  for (const name of ['gsf', 'gsf/bad-disk', 'gfs/bad-disc', 'gfs/herd']) wrong.push(await labs(['lecture', name]));
  expect(wrong.map(({ exitCode, stderr }) => `${exitCode} ${stderr.split('\n')[0]}`)).toEqual([
    "2 error: there is no lecture or question 'gsf'",
    "2 error: there is no lecture 'gsf'",
    "2 error: lecture gfs has no question 'bad-disc'",
    "2 error: lecture gfs has no question 'herd'",
  ]);
  expect(wrong[0]?.stderr).toContain('mapreduce, rpc, gfs, vm-ft, raft, zookeeper');
});
