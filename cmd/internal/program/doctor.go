package program

import (
	"errors"
	"fmt"
	"net/mail"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/maintenance/doctor"
	"gongzhi/internal/record"
)

// Doctor returns the command that checks the connections of the server or, if server is false, of a worker. onFolder
// adds the data folder's settings to the diagnosis; it is nil in a cluster.
func Doctor(server bool, onFolder func(*doctor.Diagnosis) error) *cobra.Command {
	d := doctor.Diagnosis{Server: server}
	c := &cobra.Command{
		Use:   "doctor",
		Short: "检查设置、各项连接和备份，列出问题及原因；不改动数据",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if d.Limit < time.Second || d.Limit > 10*time.Minute {
				return errors.New("--timeout 须在 1s 至 10m 之间")
			}

			if c.Flags().Changed("mail-to") {
				to, err := mail.ParseAddress(d.MailTo)
				if err != nil {
					return fmt.Errorf("--mail-to 须为邮件地址，「%s」无效", d.MailTo)
				}
				d.MailTo = to.Address
			}

			if c.Flags().Changed("sms-to") && len(record.Mobiles(d.SMSTo)) != 1 {
				return fmt.Errorf("--sms-to 须为 11 位手机号，「%s」无效", d.SMSTo)
			}
			d.Config, d.Unread = config.Load(os.Getenv)

			d.Unknown = unknownSettings(os.Environ())
			if onFolder != nil {
				if err := onFolder(&d); err != nil {
					return err
				}
			}

			return d.Run(c.Context(), c.OutOrStdout())
		},
	}

	c.Flags().StringVar(&d.MailTo, "mail-to", "", "向指定地址发送一封测试邮件")
	c.Flags().StringVar(&d.SMSTo, "sms-to", "", "经阿里云或移动云MAS向指定手机号发送三条测试短信，每种一条")
	c.Flags().DurationVar(&d.Limit, "timeout", 15*time.Second, "最长等待时间，各项同时检查")
	if onFolder != nil {
		c.Flags().StringVar(&d.Folder, "data", "./data", "数据目录")
	}

	return c
}

// unknownSettings returns the GONGZHI_ variables in environ that have a value and that no program reads.
func unknownSettings(environ []string) (unknown []string) {
	known := append(config.Variables(), settingsFile)
	for _, e := range environ {
		name, value, _ := strings.Cut(e, "=")
		isKnown := slices.Contains(known, name) || slices.Contains(known, strings.TrimSuffix(name, "_FILE"))
		if strings.HasPrefix(name, "GONGZHI_") && value != "" && !isKnown {
			unknown = append(unknown, name)
		}
	}
	return unknown
}
