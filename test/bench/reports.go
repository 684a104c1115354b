package main

import (
	"bytes"
	"context"
	crand "crypto/rand"
	"encoding/json"
	"fmt"
	"image"
	"image/jpeg"
	"math/rand/v2"
	"mime/multipart"
	"net"
	"net/http"
	"sync"
	"time"

	"gongzhi/internal/demo"
	"gongzhi/procedure"
)

// reports measures a day of 我要报事: every report is filed with a picture, handed up once, solved, read and answered by its resident.
func reports(ctx context.Context, b *bench) error {
	picture := photo()
	fmt.Fprintf(b.out, "%d reports with a picture of %d kB each, %d at a time, from the phone to the call back.\n", b.reports, len(picture)>>10, b.clients)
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
			return p.table("reports|all of them|a second|filing: p50 ms|p95 ms|5,000 in a day", [][]string{{fmt.Sprint(all.done), all.elapsed.Round(time.Second).String(),
				fmt.Sprintf("%.1f", all.rate()), ms(filed.at(50)), ms(filed.at(95)), verdict(all.rate()*24*60*60 >= 5000)}})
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
	u.http.Transport = &http.Transport{DialContext: (&net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 1, byte(i/250), byte(1+i%250))}}).DialContext}
	return u
}

func (u *user) report(ctx context.Context, i int, pictures ...[]byte) (r demo.Reported, err error) {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	_ = form.WriteField("kind", "xw-report") // memory takes all of it
	_ = form.WriteField("form", fmt.Sprintf(`{"topic":"路灯、楼道灯不亮","what":"不亮了","community":"0101","place":"%d 号灯"}`, i))
	for _, picture := range pictures {
		part, _ := form.CreateFormFile("pictures", "照片.jpg")
		_, _ = part.Write(picture)
	}
	_ = form.Close()
	_, answer, err := u.sendAs(ctx, http.MethodPost, "/public/cases", crand.Text(), parts{body.Bytes(), form.FormDataContentType()})
	if err != nil {
		return r, err
	}
	return r, json.Unmarshal(answer, &r)
}

func settle(ctx context.Context, r demo.Reported, resident, grid, director *user) error {
	for _, step := range []struct {
		by     *user
		stage  string
		answer procedure.Answer
	}{{grid, "grid", "up"}, {director, "local", "solved"}} {
		task, err := step.by.task(ctx, r.Number, step.stage, "0101")
		if err != nil {
			return err
		}
		var done result
		if _, err = step.by.call(ctx, http.MethodPost, "/tasks/"+task+"/actions", map[string]any{"action": "answer", "answer": step.answer, "opinion": "已处理"}, &done); err == nil {
			err = step.by.settled(ctx, done)
		}
		if err != nil {
			return err
		}
	}
	var f demo.Followed
	if _, err := resident.call(ctx, http.MethodPost, "/public/cases/follow", map[string]string{"code": r.Code}, &f); err != nil || len(f.Asks) == 0 {
		return fmt.Errorf("%s is not called back: %w", r.Number, err)
	}
	_, err := resident.call(ctx, http.MethodPost, "/public/cases/answer", map[string]string{"code": r.Code, "task": f.Asks[0].Task, "answer": f.Asks[0].Answer}, &f)
	if err == nil && f.Open {
		return fmt.Errorf("%s has not ended", r.Number)
	}
	return err
}
