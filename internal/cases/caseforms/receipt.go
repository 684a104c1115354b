package caseforms

import (
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"strconv"
	"strings"

	"gongzhi/internal/document"
	"gongzhi/internal/platform/urlpath"
	"gongzhi/internal/procedure"
)

//go:embed receipt.txt
var receiptTemplate string

const receiptRedHead = `# [after=15] 拒绝回执（{{回执编号}}）
[left] {{#主送机关}}{{主送机关}}：{{/主送机关}}
[indent] {{正文}}
[indent] {{#说明}}{{社区}}的说明：{{说明}}{{/说明}}
[left size=9 line=14] {{#查验方式}}{{查验方式}}{{/查验方式}}`

type receipt struct {
	No        string `doc:"回执编号,required" help:"回执的编号"`
	To        string `doc:"主送机关" help:"布置该项工作的单位"`
	Text      string `doc:"正文,required" help:"拒绝的工作及理由；回执不再有效的，开头注明原因和日期"`
	Remark    string `doc:"说明" help:"社区填写的说明"`
	Community string `doc:"社区,required" help:"出具回执的社区"`
	Clerk     string `doc:"经办人" help:"回执出具人"`
	Seq       int64  `doc:"记录序号" help:"在办理记录中的序号"`
	Hash      string `doc:"记录摘要" help:"该条记录的核对码，用于核验"`

	Code       document.Image `doc:"二维码" help:"供布置单位查验回执是否有效的二维码"`
	HowToCheck string         `doc:"查验方式" help:"查验页的网址和核对码，用于不印二维码的模板"`
}

// MinCheckCode is how many leading characters of a receipt's check code are enough, so that one can type it.
const MinCheckCode = 16

// IssuerName returns the community's committee.
func (r receipt) IssuerName() string { return r.Community + "居民委员会" }

// Receipt returns the document kind of the receipt with which a community refuses work (拒绝回执). origin
// returns the address under which the public reaches the platform.
func Receipt(origin func(context.Context) string) document.Kind {
	list := func(ctx context.Context, c document.Case) ([]document.Document[receipt], error) {
		return listReceipts(c, origin(ctx)), nil
	}
	return document.Define(document.Spec[receipt]{
		Key:           "receipt",
		Title:         "拒绝回执",
		NotesReadings: true,
		Template:      receiptTemplate,
		RedHeadText:   receiptRedHead,
		OnePage:       true,
		List:          list,
		Sample: receipt{
			No:        "XW-JJ-2026-001",
			To:        "区统计局",
			Text:      "“商户扫码率”属于负面清单「扫码率指标」，本社区不予承担。",
			Remark:    "已电话告知。",
			Community: "示例社区",
			Clerk:     "丁一",
			Seq:       2,
		},
	})
}

// listReceipts returns the receipt in force: one that a correction has issued replaces the earlier ones,
// and keeps their day.
func listReceipts(c document.Case, origin string) (all []document.Document[receipt]) {
	isCorrected := false
	for _, e := range c.Events {
		isCorrected = isCorrected || e.Type == procedure.CaseCorrected
		if e.Type != procedure.ReceiptIssued {
			continue
		}

		if isCorrected && len(all) > 0 {
			e.At = all[0].At
		}

		all = append(all[:0], document.Document[receipt]{
			ID:   strconv.FormatInt(e.Seq, 10),
			At:   e.At,
			Data: func(context.Context) (receipt, error) { return fillReceipt(c, e, origin) },
		})
	}
	return all
}

// fillReceipt returns the placeholders of the receipt that e has issued. That it is no longer valid is part of its
// text, which every template prints.
func fillReceipt(c document.Case, e procedure.Event, origin string) (receipt, error) {
	var issued procedure.Issued
	var form struct{ Department, Remark string }
	standing, err := ReadStanding(c.Events)
	if err := errors.Join(err, json.Unmarshal(e.Data, &issued), json.Unmarshal(c.Form, &form)); err != nil {
		return receipt{}, err
	}

	text := strings.ReplaceAll(issued.Text, "） ", "）") // the space after a day helps only on a screen
	r := receipt{
		No:        issued.Receipt,
		To:        c.UnitName(form.Department, e.At),
		Text:      standing.Notice() + text,
		Remark:    form.Remark,
		Community: c.UnitName(c.Unit, e.At),
		Clerk:     c.InitiatorName,
		Seq:       e.Seq,
		Hash:      e.Hash,
	}
	if e.Hash != "" {
		const millimetres = 26
		r.HowToCheck = "查验：" + origin + urlpath.ReceiptCheck + "，核对码 " + e.Hash[:min(len(e.Hash), MinCheckCode)]
		r.Code, err = document.QRCode(origin+urlpath.ReceiptCheckOf(c.Number, e.Hash), millimetres)
	}
	return r, err
}
