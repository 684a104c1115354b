package polls

import (
	"context"

	"gongzhi/internal/document"
)

// This file prints each household's letter together with its ballot paper, so that nobody pairs two piles by hand.

// pairWithSheets returns the kind of the letters with two more filters: with sheets=true each letter is followed by its
// ballot paper, and with duplex=true the two also stay on separate sheets if both sides are printed.
func (h *Handlers) pairWithSheets(letters document.Kind) document.Kind {
	list := letters.List
	letters.List = func(ctx context.Context, c document.Case) ([]document.Document[any], error) {
		batches, err := list(ctx, c)
		if err != nil || c.Filter["sheets"] != "true" {
			return batches, err
		}

		for i, batch := range batches {
			if batch.Exists() {
				batches[i].Data = func(ctx context.Context) (any, error) { return h.bundleWithSheets(ctx, c, batch) }
			}
		}
		return batches, nil
	}
	return letters
}

// bundleWithSheets issues a batch of letters, and returns each of them and its ballot paper as a paper of its own.
func (h *Handlers) bundleWithSheets(
	ctx context.Context, c document.Case, batch document.Document[any],
) (document.Bundle, error) {
	bundle := document.Bundle{Duplex: c.Filter["duplex"] == "true"}
	poll, err := h.Store.Poll(ctx, c.Number)
	if err != nil {
		return bundle, err
	}

	data, err := batch.Data(ctx)
	if err != nil {
		return bundle, err
	}
	if err := h.Readings.RecordPrinting(ctx, c.Case, "表决票", ""); err != nil {
		return bundle, err
	}

	all := data.(printout[printedLetter])
	for _, letter := range all.Items {
		sheet, err := newPrintedSheet(c.Number, letter.printedVoter)
		if err != nil {
			return bundle, err
		}

		oneLetter := all
		oneLetter.Items = []printedLetter{letter}
		oneSheet := printout[printedSheet]{
			printedPoll: all.printedPoll,
			ReadBy:      describeSecrecy(sheetsKey, poll),
			Items:       []printedSheet{sheet},
		}
		bundle.Papers = append(bundle.Papers,
			document.Paper{Kind: lettersKey, Data: oneLetter},
			document.Paper{Kind: sheetsKey, Data: oneSheet})
	}

	return bundle, nil
}
