package demo

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/jpeg"
	"io"
	"strings"

	"gongzhi/internal/apiclient"
)

// Report plays the demo of a resident who reports a problem (我要报事), from the filing to the follow-up call (回访).
// It then plays a procedure that an administrator designs. It returns an error for every unexpected date or result.
func Report(ctx context.Context, base string, out io.Writer) error {
	p := newPlayer(ctx, base, out)
	err := runSteps(p.playBrokenLampReport, p.playOwnProcedure)
	return errors.Join(append(p.mismatches, err)...)
}

// nightPicture returns a JPEG of a dark street with one lit lamp.
func nightPicture() []byte {
	picture := image.NewGray(image.Rect(0, 0, 640, 480))
	for y := range 480 {
		for x := range 640 {
			picture.SetGray(x, y, color.Gray{Y: uint8(20 + 230*400/(400+(x-480)*(x-480)+(y-120)*(y-120)))})
		}
	}
	var file bytes.Buffer
	_ = jpeg.Encode(&file, picture, nil) // writing to memory cannot fail
	return file.Bytes()
}

// reportStep returns a step in which a resident files a report, which becomes the current case. It stores
// the receipt in kept.
func (p *player) reportStep(form map[string]any, kept *apiclient.ReportReceipt, pictures ...[]byte) func() error {
	return func() (err error) {
		*kept, err = apiclient.New(p.base).FileReport(p.ctx, kindOf("report"), form, pictures...)
		p.number = kept.Number
		return err
	}
}

// playBrokenLampReport plays the report of a broken street lamp (路灯不亮) on a Friday evening.
func (p *player) playBrokenLampReport() error {
	const phone = "13900000731"
	var receipt apiclient.ReportReceipt
	resident := apiclient.New(p.base)

	reads := func(login string, wanted bool) func() error {
		return func() error {
			c, err := p.clientFor(login)
			if err != nil {
				return err
			}
			page, err := c.Download(p.ctx, "/cases/"+p.number)
			p.expect(c.Name+"看得到居民的电话", bytes.Contains(page, []byte(phone)), wanted)
			return err
		}
	}

	return runSteps(
		p.advanceStep("2026-11-20 19:40"),
		p.reportStep(map[string]any{
			"topic":     "路灯、楼道灯不亮",
			"what":      "楼前的路灯两个晚上没有亮了。",
			"community": "0101",
			"place":     "3-1 楼前",
			"phone":     phone,
		}, &receipt, nightPicture()),
		func() error {
			p.logf("居民用手机报事「路灯不亮」，带一张照片：编号 %s，查询码 %s", receipt.Number, receipt.Code)
			_, err := p.waitForTask("wg0101.gu", "grid")
			return err
		},
		p.expectDueDayStep("grid", "网格员的期限（2 个工作日）", "2026-11-24"),
		p.expectClockEndStep("total", "全程时限（5 个工作日）", "2026-11-27"),
		reads("wg0101.gu", false),
		p.advanceStep("2026-11-21 09:30"),
		p.answerStep("grid", "up", "线路坏了，要请电工。", "wg0101.gu"),
		p.expectDueDayStep("local", "社区的期限（2 个工作日）", "2026-11-24"),
		p.expectClockEndStep("total", "上报以后的全程时限", "2026-11-27"),
		reads("sq0101.tao", false),
		p.advanceStep("2026-11-23 15:00"),
		p.answerStep("local", "solved", "已换好线路，今晚起照常亮灯。", "sq0101.tao"),
		p.expectDueDayStep("callback", "回访的期限（3 日）", "2026-11-26"),
		reads("cy.ye", true),
		p.advanceStep("2026-11-23 19:00"),
		func() error {
			f, err := resident.FollowReport(p.ctx, receipt.Code)
			if err != nil || len(f.Asks) == 0 {
				return fmt.Errorf("居民没有被问到是否满意：%w", err)
			}
			p.logf("居民凭查询码看到：%s", f.Sentence)
			p.expect("给居民的答复", f.Steps[len(f.Steps)-1].Note, "已换好线路，今晚起照常亮灯。")
			p.expect("居民看得到上报的理由", strings.Contains(fmt.Sprint(f), "电工"), false)
			ask := f.Asks[0]
			f, err = resident.AnswerReport(p.ctx, receipt.Code, ask.Task, ask.Answer)
			p.logf("居民答复回访：%s", ask.Label)
			p.expect("结果", f.Sentence, "已答复居民，回访：满意。")
			return err
		},
		p.expectEventLogIntact,
	)
}

// expectDueDayStep returns a step that checks that a stage's task is due on day. what labels the check in the output.
func (p *player) expectDueDayStep(stage, what, day string) func() error {
	return func() error { return p.expectDueDay(stage, what, day) }
}

// expectClockEndStep returns a step that checks that a clock of the case ends on day. what labels the
// check in the output.
func (p *player) expectClockEndStep(clock, what, day string) func() error {
	return func() error {
		d, err := p.getCase()
		got := ""
		for _, k := range d.Deadlines {
			if k.Clock == clock {
				got = k.Deadline.Day.String()
			}
		}
		p.expect(what, got, day)
		return err
	}
}
