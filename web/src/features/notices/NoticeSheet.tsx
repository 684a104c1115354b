import type { ReactNode } from "react";
import type { Notice } from "../../api/types";
import { Qr } from "../../components/Qr";
import { signPlace, sizeOf } from "./layout";
import { NoticeBody } from "./NoticeBody";
import "../../components/notice.css";

interface Props {
  notice: Pick<Notice, "series" | "no" | "title" | "body"> & { signed: string };
  /** 2026年11月22日 */
  day: string;
  /** Where residents read it on a phone. */
  link?: string | undefined;
  /** In a drawer it has no page of its own. */
  small?: boolean;
  /** What stands before the text. */
  children?: ReactNode;
}

/** A notice as it hangs: by 党政机关公文格式 (GB/T 9704-2012), on one A4 sheet. */
export function NoticeSheet({ notice: n, day, link, small = false, children }: Props) {
  const Title = small ? "h3" : "h1";
  return (
    <article className={`notice-paper ${small ? "notice-preview" : sizeOf(n)}`}>
      {n.series && (
        <header className="notice-head">
          <p className="notice-series">{n.series.replaceAll(" ", "")}</p>
          {n.no && <p>第{n.no}号</p>}
        </header>
      )}
      <Title>{n.title}</Title>
      {children}
      <NoticeBody body={n.body} />
      <footer className="notice-foot">
        {link && (
          <p className="notice-qr">
            <Qr text={link} label="全部公告的二维码" />
            扫码看全部公告
          </p>
        )}
        <p className="notice-sign" style={{ marginRight: `${signPlace(n.signed, day)}em` }}>
          {n.signed}
          <br />
          {day}
        </p>
      </footer>
    </article>
  );
}
