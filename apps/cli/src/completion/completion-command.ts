import { Argument, type Command } from 'commander';
import { bashScript } from './bash.js';
import { fishScript } from './fish.js';
import { vocabularyOf } from './vocabulary.js';
import { zshScript } from './zsh.js';

const scripts = { bash: bashScript, zsh: zshScript, fish: fishScript };

/** Adds `quorate completion SHELL`, which prints a script for that shell. */
export function addCompletionCommand(
  program: Command,
  print: (script: string) => Promise<void>,
): void {
  program
    .command('completion')
    .description('print a script that completes commands and options in a shell')
    .addArgument(new Argument('<shell>').choices(Object.keys(scripts)))
    .addHelpText(
      'after',
      `
bash: add this line to ~/.bashrc:  source <(quorate completion bash)
zsh:  add this line to ~/.zshrc, after compinit:  source <(quorate completion zsh)
fish: quorate completion fish > ~/.config/fish/completions/quorate.fish`,
    )
    .action((shell: keyof typeof scripts) => print(scripts[shell](vocabularyOf(program))));
}
