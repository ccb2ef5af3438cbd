<script lang="ts">
  import { FATES, type LabAction, type LabMessageId } from '#shared/lab/lab'
  import { commonText } from '../i18n/index.ts'
  import { labText } from '../i18n/lab/lab.ts'
  import Avatar from '../ui/avatars/Avatar.svelte'
  import { DELAY_MS, messageFaults } from './faults.ts'
  import type { Lab } from './labState.svelte.ts'
  import { ARRIVED } from './moment.ts'

  /** Describes the selected message and offers the faults that can be applied to it. */
  let { lab, message }: { lab: Lab; message: LabMessageId } = $props()

  const trace = $derived(lab.trace!)
  const { names } = $derived(trace.room)
  const index = $derived(lab.chosenMessage)
  const to = $derived(names[message.to]!)
  const description = $derived.by(() => {
    const { message: text } = labText
    if (message.kind === 'block') return text.block(message.height, to)
    if (index === null) return ''
    return text.about(names[trace.blocks[trace.messages.block[index]!]!.proposer]!, message.height, to)
  })
  const arrivalText = $derived.by(() => {
    const { message: text } = labText
    if (index === null) return text.unsent
    const { sentAt, arriveAt, fate } = trace.messages
    if (sentAt[index]! > lab.at) return text.later(sentAt[index]! - lab.at)
    if (FATES[fate[index]!] === 'changed') return text.rejected
    if (fate[index] !== ARRIVED) return text.never
    return arriveAt[index]! > lab.at ? text.arrives(arriveAt[index]! - lab.at) : text.arrived
  })
  const addFault = (act: LabAction) => lab.setFaults([...lab.script.acts, act])

  /** Each fault's icon, as a stroked path on a grid of 24 by 24. */
  const ICONS = {
    D: 'M4 7h16M9 7v-3h6v3M6 7l1 14h10l1-14',
    L: 'M12 3a9 9 0 1 0 .01 0M12 7v5l3.5 2.5',
    2: 'M9 9h12v12h-12zM5 15h-2v-12h12v2',
    C: 'M4 20l1-5 11-11 4 4-11 11zM13.5 6.5l4 4'
  }

  const acts = $derived(messageFaults(message))
  const faultOptions = $derived([
    { key: 'D', text: labText.message.lose, note: labText.message.loseNote(to), act: acts.d },
    { key: 'L', text: labText.message.late, note: labText.message.lateNote(DELAY_MS), act: acts.l },
    { key: '2', text: labText.message.twice, note: labText.message.twiceNote(to), act: acts[2] },
    { key: 'C', text: labText.message.change, note: labText.message.changeNote(to), act: acts.c }
  ] as const)
</script>

<section class="sheet inspector" aria-label={labText.message.title(names[message.from]!, message.kind)}>
  <header>
    <h2>
      <Avatar publicKey={String(message.from)} size="30px" />
      {labText.message.title(names[message.from]!, message.kind)}
    </h2>
    <button class="button plain icon" type="button" onclick={() => (lab.chosen = null)} aria-label={commonText.close}>
      ✕
    </button>
  </header>
  <p class="muted small">{description} {arrivalText}</p>
  <ul>
    {#each faultOptions as { key, text, note, act } (key)}
      <li>
        <button type="button" onclick={() => addFault(act)}>
          <svg viewBox="0 0 24 24" aria-hidden="true"><path d={ICONS[key]} /></svg>
          <span><b>{text}</b><small>{note}</small></span>
          <kbd>{key}</kbd>
        </button>
      </li>
    {/each}
  </ul>
  <button class="button plain" type="button" data-stepper onclick={() => lab.chooseNext()}>
    {labText.message.next} <kbd>M</kbd>
  </button>
</section>

<style>
  ul {
    display: grid;
    gap: var(--gap-1);
    margin-top: var(--gap-2);
  }
  li button {
    display: flex;
    align-items: center;
    gap: var(--gap-3);
    width: 100%;
    min-height: 46px;
    padding: var(--gap-1) var(--gap-3);
    border: 0;
    border-radius: var(--radius);
    background: var(--raised);
    text-align: start;
    line-height: 1.3;
  }
  li button:hover {
    background: var(--accent-soft);
  }
  svg {
    flex: none;
    width: 20px;
    fill: none;
    stroke: var(--accent);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  span {
    flex: 1;
  }
  p {
    text-wrap: pretty;
  }
  b,
  small {
    display: block;
  }
  small {
    color: var(--muted);
  }
  @media (max-width: 719px) {
    ul {
      grid-template-columns: 1fr 1fr;
    }
    li button {
      gap: var(--gap-2);
      height: 100%;
      padding-inline: var(--gap-2);
      font-size: 0.875rem;
    }
  }
  /* The icons make the notes wrap, for which a short screen has no room. */
  @media (max-width: 719px) and (max-height: 799px) {
    svg {
      display: none;
    }
  }
</style>
