package main

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/jpeg"
	"math/rand/v2"
	"net"
	"net/http"
	"sync"
	"time"

	"gongzhi/internal/apiclient"
)

// reports measures a day of 我要报事: every report is filed with a picture, handed up once, solved, read and
// answered by its resident.
func reports(ctx context.Context, b *bench) error {
	picture := photo()
	fmt.Fprintf(b.out, "%d reports with a picture of %d kB each, %d at a time, from the phone to the call back.\n",
		b.reports, len(picture)>>10, b.clients)
	return b.onEach(ctx, "reports", func(ctx context.Context, p *place) error {
		return p.running(ctx, func(s *shape) error {
			grid, err := signInAll(ctx, s.base, b.clients, "wg0101.gu")
			if err != nil {
				return err
			}

			directors, err := signInAll(ctx, s.base, b.clients, "sq0101.tao")
			if err != nil {
				return err
			}
			var filed sample
			var mu sync.Mutex

			all, err := timed(ctx, b.clients, b.reports, func(ctx context.Context, client, i int) error {
				resident := phone(s.base, i)
				defer resident.close()
				began := time.Now()
				r, err := resident.report(ctx, i, picture)
				if err != nil {
					return err
				}
				mu.Lock()
				filed = append(filed, time.Since(began))
				mu.Unlock()
				return settle(ctx, r, resident, grid[client], directors[client])
			})
			if err != nil {
				return err
			}

			return p.table("reports|all of them|a second|filing: p50 ms|p95 ms|5,000 in a day", [][]string{{
				fmt.Sprint(all.done),
				all.elapsed.Round(time.Second).String(),
				fmt.Sprintf("%.1f", all.rate()),
				ms(filed.at(50)),
				ms(filed.at(95)),
				verdict(all.rate()*24*60*60 >= 5000),
			}})
		})
	})
}

// photo is as large as a resident's page makes it, with the grain of a real one.
func photo() []byte {
	picture := image.NewYCbCr(image.Rect(0, 0, 1600, 1200), image.YCbCrSubsampleRatio420)
	grain := rand.New(rand.NewPCG(1, 1))
	for i := range picture.Y {
		picture.Y[i] = uint8(i%1600/8 + grain.IntN(14))
	}
	var file bytes.Buffer
	_ = jpeg.Encode(&file, picture, &jpeg.Options{Quality: 80}) // memory takes it
	return file.Bytes()
}

// phone is a resident with an address of his own on this machine: one address may file only so many.
func phone(base string, i int) *user {
	u := visitor(base)
	u.HTTP.Transport = &http.Transport{
		DialContext: (&net.Dialer{
			LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 1, byte(i/250), byte(1+i%250))},
		}).DialContext,
	}
	return u
}

func (u *user) report(ctx context.Context, i int, pictures ...[]byte) (apiclient.ReportReceipt, error) {
	form := map[string]any{"topic": "路灯、楼道灯不亮", "what": "不亮了", "community": "0101", "place": fmt.Sprintf("%d 号灯", i)}
	return u.FileReport(ctx, "xw-report", form, pictures...)
}

func settle(ctx context.Context, r apiclient.ReportReceipt, resident, grid, director *user) error {
	if err := grid.answer(ctx, r.Number, "grid", "0101", "up", "已处理"); err != nil {
		return err
	}
	if err := director.answer(ctx, r.Number, "local", "0101", "solved", "已处理"); err != nil {
		return err
	}

	status, err := resident.FollowReport(ctx, r.Code)
	if err != nil || len(status.Asks) == 0 {
		return fmt.Errorf("%s is not called back: %w", r.Number, err)
	}
	status, err = resident.AnswerReport(ctx, r.Code, status.Asks[0].Task, status.Asks[0].Answer)
	if err == nil && status.Open {
		return fmt.Errorf("%s has not ended", r.Number)
	}

	return err
}
