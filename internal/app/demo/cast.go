package demo

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/png"
	"net/http"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/polls/ballot"
)

// castBallots casts the story's ballots: some on paper, one at the door, and the others online with their voting codes.
func (v *vote) castBallots() error {
	if err := v.waitUntilOpen(); err != nil {
		return err
	}

	letters, err := v.listLetters()
	if err != nil {
		return err
	}
	choices := v.choices(letters)

	resident := apiclient.New(v.base)
	paper, receipts := v.paperBallots, 0
	for _, l := range letters {
		choice, votes := choices[l.No]
		switch {
		case !votes:
		case paper > 1:
			paper--
			err = v.castOnPaper(l, choice)
		case paper == 1:
			paper--
			err = v.castAtDoor(l, choice)
		default:
			receipts++
			err = resident.Post(v.ctx, "/vote/cast", map[string]any{"code": l.Code, "choice": choice}, &v.receipt)
		}
		if err != nil {
			return fmt.Errorf("表决票 %s：%w", l.No, err)
		}
	}

	v.logf("%d 人表决，其中网上 %d 人", len(choices), receipts)
	return nil
}

func (v *vote) waitUntilOpen() error {
	return apiclient.WaitUntil(v.ctx, "表决开始", func() (bool, error) {
		var b struct{ Poll ballot.Poll }
		err := v.get(v.organiser, "/polls/"+v.number, &b)
		return b.Poll.State == ballot.Open, err
	})
}

// listLetters returns the letters to all voters, which hold their voting codes.
func (v *vote) listLetters() (all []letter, err error) {
	for after := ""; ; {
		var page struct {
			Items []letter
			Next  string
		}
		if err := v.post(v.organiser, "/polls/"+v.number+"/letters", map[string]any{
			"after": after,
			"limit": 200,
		}, &page); err != nil {
			return nil, err
		}
		all = append(all, page.Items...)
		if after = page.Next; after == "" {
			return all, nil
		}
	}
}

// castOnPaper has two users enter the same ballot paper.
func (v *vote) castOnPaper(l letter, choice ballot.Choice) error {
	for _, login := range []string{v.organiser, v.witness} {
		err := v.post(login, "/polls/"+v.number+"/sheets", map[string]any{"voter": l.No, "choice": choice}, nil)
		if err != nil {
			return err
		}
	}
	return nil
}

// castAtDoor has the organiser enter a ballot with its photo, and the witness confirm it.
func (v *vote) castAtDoor(l letter, choice ballot.Choice) error {
	c, err := v.clientFor(v.organiser)
	if err != nil {
		return err
	}

	var picture bytes.Buffer
	if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, 64, 64))); err != nil {
		return err
	}
	photo, err := c.Attach(v.ctx, "表决票照片.png", picture.Bytes())
	if err != nil {
		return err
	}

	err = c.Post(v.ctx, "/polls/"+v.number+"/door", map[string]any{
		"voter":   l.No,
		"choice":  choice,
		"files":   []string{photo},
		"witness": personOf(v.witness).Name,
	}, nil)
	if err != nil {
		return err
	}

	return v.post(v.witness, "/polls/"+v.number+"/door", map[string]any{"voter": l.No, "choice": choice}, nil)
}

// checkReceipt has the last online voter check that the ballot is in the ledger.
func (v *vote) checkReceipt() error {
	resident, r := apiclient.New(v.base), v.receipt
	var proof ballot.Proof
	err := apiclient.WaitUntil(v.ctx, "回执的证明", func() (bool, error) {
		err := resident.Get(v.ctx, "/public/polls/"+v.number+"/receipts/"+r.Tracker, &proof)
		// the next checkpoint has it
		if problem, ok := errors.AsType[*apiclient.Problem](err); ok && problem.Status == http.StatusConflict {
			return false, nil
		}
		return err == nil, err
	})
	if err != nil {
		return err
	}

	var public struct{ Verifier string }
	if err := resident.Get(v.ctx, "/public/polls/"+v.number, &public); err != nil {
		return err
	}
	v.expect("回执 "+r.Tracker+" 可以离线核验", ballot.VerifyProof(proof, public.Verifier) == nil, true)
	return nil
}
