package records

import (
	"errors"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"gongzhi/internal/installation/config"

	"gongzhi/app"
	"gongzhi/internal/record"
)

func retireCommand(url string) *cobra.Command {
	d := database{known: url}
	var dry bool
	retire := d.flags(&cobra.Command{Use: "retire ballot|payload", Short: "更换密钥以后，重新加密并停用旧的表决密钥或者引擎密钥；不用停机，可以反复执行", Args: cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			cfg, err := d.settings()
			if err != nil {
				return err
			}
			if d.url+d.known == "" { // the engine of a data folder names itself there while it runs
				text, _ := os.ReadFile(filepath.Join(d.data, "engine.pem"))
				address, credential, _ := strings.Cut(string(text), "\n")
				cfg.TemporalAddress, cfg.TemporalNamespace, cfg.TemporalAccess = address, "gongzhi", config.SharedCredential(credential)
			}
			if cfg.DatabaseURL, err = d.address(); err != nil {
				return err
			}
			s, err := d.open(c)
			if err != nil {
				return err
			}
			return errors.Join(app.RetireKeys(record.WithAuditActor(c.Context(), atTheMachine()), c.OutOrStdout(), cfg, s, args[0], dry), s.Close())
		}})
	retire.Flags().BoolVar(&dry, "dry-run", false, "只清点，不作改动")
	return retire
}
