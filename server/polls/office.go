package polls

import (
	"context"

	"gongzhi/internal/polls"
	"gongzhi/rules/identity"
)

// loadOffice returns where residents reach the organiser of a vote, as its form says after all corrections.
func (h *Handlers) loadOffice(ctx context.Context, number string) (polls.Office, error) {
	form, err := h.Reader.CaseForm(ctx, number)
	if err != nil {
		return polls.Office{}, err
	}

	office, err := polls.ReadOffice(form)
	office.OfficeAddress = identity.MaskCards(office.OfficeAddress)
	office.OfficePhone = identity.MaskCards(office.OfficePhone)
	return office, err
}
