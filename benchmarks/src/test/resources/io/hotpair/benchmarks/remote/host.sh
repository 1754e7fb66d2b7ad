# Turns new mount, process and time namespaces into a host with one ordinary user, and runs sshd.
# Arguments: the user's home directory, the directory that all hosts share, and the user's id.
set -eu
mount -t tmpfs run /run
mkdir /run/sshd /run/shared
mount --bind "$2" /run/shared
mount -t tmpfs home /home
mkdir /home/trader
mount --bind "$1" /home/trader
for directory in /tmp /var/tmp /dev/shm; do mount -t tmpfs -o mode=1777 own "$directory"; done
{ cat /etc/passwd && echo "trader:*:$3:$3::/home/trader:/bin/bash"; } >/run/passwd
mount --bind /run/passwd /etc/passwd
exec /usr/sbin/sshd -D -e -f /run/shared/sshd_config
