import { useData, withBase } from 'vitepress';
import { defineComponent, h, onMounted, ref, watch } from 'vue';

/** Labels are measured outside the page's text, whose taller lines would be cut off. */
const LABEL_CSS = 'p { line-height: inherit; }';

let loading;
let diagramCount = 0;

/** Mermaid has 3 MB, so only pages with a diagram fetch it. */
function loadMermaid() {
  loading ??= new Promise((resolve, reject) => {
    const script = document.createElement('script');
    script.src = withBase('/mermaid.js');
    script.onload = () => resolve(globalThis.mermaid);
    script.onerror = reject;
    document.head.append(script);
  });
  return loading;
}

/** Draws a Mermaid diagram, whose URI-encoded text is `source`. */
export const Diagram = defineComponent({
  props: { source: { type: String, required: true } },
  setup(props) {
    const { isDark } = useData();
    const svg = ref('');
    async function draw() {
      const mermaid = await loadMermaid();
      mermaid.initialize({ startOnLoad: false, theme: isDark.value ? 'dark' : 'neutral', themeCSS: LABEL_CSS });
      svg.value = (await mermaid.render(`diagram-${++diagramCount}`, decodeURIComponent(props.source))).svg;
    }
    onMounted(() => watch(isDark, draw, { immediate: true }));
    return () => h('figure', { class: 'diagram', style: 'margin: 16px 0', innerHTML: svg.value });
  },
});
