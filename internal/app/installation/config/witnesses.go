package config

import (
	"errors"
	"fmt"
	"net/mail"
	"path/filepath"
	"strings"
)

// Witness is an outside recipient of the checkpoints of votes. A checkpoint is a signed hash of the ballots so far,
// with which a later change can be detected. Exactly one of Folder, URL and Mail is set.
type Witness struct {
	Name              string // as it is written in the setting
	Folder, URL, Mail string
}

// WitnessList parses GONGZHI_WITNESSES. A URL must be on the allow-list of hosts, and a mail address
// needs a mail server.
func (c Config) WitnessList() ([]Witness, error) {
	allowed, _ := c.AllowedHosts() // Senders reports a mistake
	var list []Witness
	var errs []error
	for _, name := range splitAtCommas(c.Witnesses) {
		w := Witness{Name: name}
		switch {
		case isWebURL(name):
			if err := allowed.Check(name); err != nil {
				errs = append(errs, fmt.Errorf("GONGZHI_WITNESSES：%s：%w，请先写进 GONGZHI_WEBHOOK_HOSTS", name, err))
				continue
			}
			w.URL = name
		case filepath.IsAbs(name):
			w.Folder = name
		default:
			address, err := mail.ParseAddress(name)
			if err != nil || c.SMTPAddress == "" {
				errs = append(errs, fmt.Errorf(
					"GONGZHI_WITNESSES：「%s」须是 https 网址、绝对路径，或者邮箱（要先设好 GONGZHI_SMTP_ADDRESS）",
					name,
				))
				continue
			}
			w.Mail = address.Address
		}
		list = append(list, w)
	}

	return list, errors.Join(errs...)
}

func isWebURL(text string) bool {
	return strings.HasPrefix(text, "https://") || strings.HasPrefix(text, "http://")
}

func looksLikeWitness(text string) bool {
	return isWebURL(text) || filepath.IsAbs(text) || strings.Contains(text, "@")
}
