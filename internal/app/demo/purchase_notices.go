package demo

import "fmt"

// placeNotices records that the current case's notices have appeared today, as far as the law requires it and it is
// not recorded yet.
func (p *player) placeNotices() error {
	path := "/cases/" + p.number + "/placements"
	var list struct {
		Today   string
		Notices []struct {
			ID       string
			Required bool
			Current  *struct{}
		}
	}
	if err := p.get(buyerLogin, path, &list); err != nil {
		return err
	}

	for i, n := range list.Notices {
		if !n.Required || n.Current != nil {
			continue
		}
		entry := map[string]string{
			"notice": n.ID,
			"medium": "示例-政府采购网",
			"where":  fmt.Sprint(p.number, "-", i+1),
			"day":    list.Today,
		}
		if err := p.post(buyerLogin, path, entry, nil); err != nil {
			return err
		}
	}

	return nil
}
