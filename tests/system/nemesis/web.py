"""The web: a machine from which the public addresses of the status lists answer. From everywhere else they are refused."""
import contextlib
import select
import socket
import socketserver
import threading

NODE_PORT = 4180  # on each node's own loopback interface


class ReverseProxy(socketserver.ThreadingTCPServer):
    """Passes bytes unchanged to and from one node's HTTP port."""
    daemon_threads = True

    def __init__(self, links, node):
        super().__init__(('127.0.0.1', NODE_PORT + node.number), socketserver.BaseRequestHandler)
        self.links, self.node = links, node
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def finish_request(self, request, _):
        with (self.links.entered(self.node.number), contextlib.suppress(ConnectionError),
              socket.create_connection(('127.0.0.1', NODE_PORT)) as node):
            while True:
                source = select.select([request, node], [], [])[0][0]
                if not (data := source.recv(1 << 16)):
                    return
                (node if source is request else request).sendall(data)


class Web:
    """Create it before the nodes start, because it gives them their HTTP ports."""

    def __init__(self, links, nodes):
        self.machine = links.add_machine()
        for node in nodes:
            with open(node.folder / 'node.toml', 'a', encoding='utf-8') as config:
                config.write(f'\n[http]\nlisten = "127.0.0.1:{NODE_PORT}"\n')
        with links.entered(self.machine):
            self._proxies = {node: ReverseProxy(links, node) for node in nodes}

    def lists_of(self, node):
        return f'http://127.0.0.1:{self._proxies[node].server_address[1]}/statuslists'
