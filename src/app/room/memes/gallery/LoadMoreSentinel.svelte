<script lang="ts">
  /** Marks the end of the loaded list and calls `onvisible` when it scrolls near the viewport. */
  let { onvisible, text }: { onvisible: () => void; text: string } = $props()

  function watch(element: HTMLElement) {
    const observer = new IntersectionObserver(entries => entries.some(entry => entry.isIntersecting) && onvisible(), {
      rootMargin: '600px'
    })
    observer.observe(element)
    return () => observer.disconnect()
  }
</script>

<p class="muted" {@attach watch}>{text}</p>
