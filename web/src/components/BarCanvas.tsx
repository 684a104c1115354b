import { BarChart } from "echarts/charts";
import { GridComponent, LegendComponent, TooltipComponent } from "echarts/components";
import { type EChartsCoreOption, init, use } from "echarts/core";
import { SVGRenderer } from "echarts/renderers";
import { useEffect, useRef } from "react";

use([BarChart, GridComponent, LegendComponent, TooltipComponent, SVGRenderer]);

/** Draws a bar chart as wide as its container. A new option draws it anew. Import it only from a lazy module. */
export function BarCanvas({ option, label, height }: { option: EChartsCoreOption; label: string; height: number }) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = box.current;
    if (!element) {
      return;
    }
    const chart = init(element, undefined, { renderer: "svg", height });
    chart.setOption(option);
    const follow = new ResizeObserver(() => chart.resize());
    follow.observe(element);
    return () => {
      follow.disconnect();
      chart.dispose();
    };
  }, [option, height]);
  return <div ref={box} role="img" aria-label={label} style={{ height }} />;
}
