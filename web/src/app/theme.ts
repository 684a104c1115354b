import type { ThemeConfig } from "antd";

/**
 * The palette: one accent colour, amber for warnings and deadlines that are near (黄牌, yellow card), and red for
 * destructive actions and missed deadlines (红牌, red card).
 */
export const colors = {
  accent: "#12565c",
  amber: "#8a5a00",
  red: "#b3261e",
  grey: "#5f676b",
  text: "#1c2426",
  line: "#dfe3e3",
  ground: "#f4f6f5",
};

export const fonts =
  '-apple-system, BlinkMacSystemFont, "PingFang SC", "Microsoft YaHei", "Noto Sans CJK SC", "Source Han Sans SC", sans-serif';

export const theme: ThemeConfig = {
  // antd's styles are shipped as a file. Generating them in the browser took a third of a page's start-up work.
  zeroRuntime: true,
  token: {
    colorPrimary: colors.accent,
    colorInfo: colors.accent,
    // The shades that antd derives from this dark accent are too dark as a background for text.
    colorPrimaryBg: "#e6f0f0",
    colorPrimaryBgHover: "#d5e5e6",
    colorInfoBg: "#e6f0f0",
    colorInfoBorder: "#b3cdcf",
    colorLink: colors.accent,
    colorSuccess: colors.accent,
    colorSuccessBg: "#e6f0f0",
    colorSuccessBorder: "#b3cdcf",
    colorWarning: "#b97a00",
    colorError: colors.red,
    colorTextBase: colors.text,
    colorTextSecondary: colors.grey,
    colorTextTertiary: "#656d71",
    colorTextPlaceholder: "#6b7377",
    colorBgLayout: colors.ground,
    colorBorder: "#c9cfcf",
    colorBorderSecondary: colors.line,
    borderRadius: 6,
    fontFamily: fonts,
    fontSize: 14,
    wireframe: false,
    // Animations are switched off here if the user prefers, since only shortening them in CSS leaves lists half open.
    motion: !window.matchMedia("(prefers-reduced-motion: reduce)").matches,
    motionDurationMid: "0.12s",
    motionDurationSlow: "0.16s",
  },
  components: {
    Table: { headerBg: "#eef2f1", cellPaddingBlock: 7, cellPaddingInline: 10, headerColor: colors.grey },
    // Field errors are not red, which is reserved for missed deadlines and destructive actions.
    Form: { labelRequiredMarkColor: colors.amber, itemMarginBottom: 20 },
    Button: { defaultShadow: "none", primaryShadow: "none", dangerShadow: "none", fontWeight: 500 },
    Segmented: { trackBg: "#e7ebea" },
    Tabs: { horizontalItemPadding: "10px 0", horizontalItemGutter: 24 },
    Card: { bodyPadding: 20, headerFontSize: 15 },
  },
};
